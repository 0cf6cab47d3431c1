package dev.lanekeeper.engine.internal.process.effect;

import dev.lanekeeper.api.EffectHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.Effect;
import dev.lanekeeper.engine.internal.store.EffectKey;
import dev.lanekeeper.engine.internal.store.Effects;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.Reason;
import java.time.Duration;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Reads and writes the records of effects (a handler's calls to external services) without making a
 * call. Checks for active claims, finds effects with an unknown outcome, and records call results
 * for messages that are not applied. A claim is one process's exclusive, time-limited right to make
 * a call. Thread-safe.
 */
public final class EffectRecords {
  private final Jdbi jdbi;
  private final MessageHandler handler;
  private final Listeners<? extends EffectListener> listeners;
  private final Effects effects = new Effects();

  EffectRecords(Jdbi jdbi, MessageHandler handler, Listeners<? extends EffectListener> listeners) {
    this.jdbi = jdbi;
    this.handler = handler;
    this.listeners = listeners;
  }

  /**
   * Checks that no process is still performing the message's effect. Only then may an unfinished
   * attempt be counted as a crash.
   *
   * @throws ClaimedEffectException if a process has an unexpired claim
   */
  public void requireUnclaimed(Handle handle, IncomingMessage message) {
    Optional<Duration> left =
        effects.find(handle, EffectKey.of(message.message())).flatMap(Effect::claimLeft);
    if (left.isPresent()) {
      throw ClaimedEffectException.busy(left.get());
    }
  }

  /**
   * Returns the reason to record when a message is given up. If the message failed and the outcome
   * of its effect is unknown, returns {@link Reason#UNKNOWN_EFFECT}, because an operator must
   * resolve the effect first.
   */
  public Reason reason(Handle handle, IncomingMessage message, Reason reason) {
    boolean isFailure = reason == Reason.ATTEMPTS || reason == Reason.REJECTED;
    return isFailure
            && handler instanceof EffectHandler
            && effects
                .find(handle, EffectKey.of(message.message()))
                .filter(Effect::isOpen)
                .isPresent()
        ? Reason.UNKNOWN_EFFECT
        : reason;
  }

  /**
   * Records a completed effect in a separate transaction, when this process leaves the message
   * unsettled.
   */
  public void recordResult(EffectResult effect) {
    MessageTransaction.run(jdbi, handle -> recordResult(handle, effect));
  }

  /**
   * Records an effect in a transaction that does not apply its message. Notifies each {@link
   * EffectListener} if the claim was lost, because another process may have made the same call.
   */
  public void recordResult(Handle handle, Optional<EffectResult> result) {
    result.ifPresent(effect -> recordResult(handle, effect));
  }

  private void recordResult(Handle handle, EffectResult effect) {
    if (!effect.record(handle)) {
      handle.afterCommit(
          () ->
              listeners.notifyListeners(
                  listener -> listener.effect(effect.message(), EffectOutcome.CLAIM_LOST)));
    }
  }

  /**
   * Records a completed effect after the message's last attempt has failed. If recording fails,
   * adds that exception to {@code failure} as a suppressed exception.
   */
  public void recordResult(Optional<EffectResult> unrecorded, Throwable failure) {
    try {
      unrecorded.ifPresent(this::recordResult);
    } catch (RuntimeException unavailable) {
      // The outcome stays unrecorded, and counts as unknown once the claim expires.
      failure.addSuppressed(unavailable);
    }
  }
}
