package dev.lanekeeper.core.process.effect;

import static dev.lanekeeper.testing.ProcessingFixture.key;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.IdempotencyKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.Reconciliation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** An effect handler whose behaviour is scripted by the test. Not thread-safe. */
public final class ScriptedEffectHandler implements EffectHandler {
  /** Simulates SIGKILL: the worker writes nothing after this error. */
  public static final class Killed extends VirtualMachineError {
    private static final long serialVersionUID = 1L;
  }

  public final List<String> calls = new ArrayList<>();
  public Runnable during = () -> {};
  public Runnable duringReconcile = () -> {};
  public Optional<RuntimeException> failure = Optional.empty();
  Optional<String> owner = Optional.empty();
  public Reconciliation reconciliation = Reconciliation.unknown();
  Duration longestCall = Duration.ofMinutes(1);
  String result = "";
  boolean mayCallAgain;
  boolean isInterrupted;
  boolean brokenClass;
  public int settleFailures;
  int reconcileCalls;

  @SuppressWarnings("DoNotCallSuggester")
  public static void die() {
    throw new Killed();
  }

  @Override
  public Optional<String> call(Message message, IdempotencyKey key) throws InterruptedException {
    calls.add(key.value());
    if (isInterrupted) {
      throw new InterruptedException();
    }
    during.run();
    failure.ifPresent(thrown -> {
      throw thrown;
    });
    return Optional.of(result.isEmpty() ? "called " + message.dedupKey().id() : result);
  }

  @Override
  public Reconciliation reconcile(Message message, IdempotencyKey key) {
    reconcileCalls++;
    duringReconcile.run();
    return reconciliation;
  }

  @Override
  public Optional<String> settle(Message message, Optional<String> called, Handle handle) {
    if (settleFailures > 0) {
      settleFailures--;
      throw new IllegalStateException("cannot settle");
    }
    return called.filter(text -> !text.startsWith("(")).map(text -> "settled: " + text);
  }

  @Override
  public Optional<String> messageGroupOf(Message message) {
    return owner;
  }

  @Override
  public Duration longestCall(Message message) {
    if (brokenClass) {
      throw new NoClassDefFoundError("gone");
    }
    return longestCall;
  }

  @Override
  public boolean mayCallAgain(Message message) {
    return mayCallAgain;
  }
}
