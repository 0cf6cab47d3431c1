package dev.lanekeeper.core.process;

import static java.util.stream.Collectors.toSet;

import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.process.GroupOrder.NextMessage;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import io.opentelemetry.api.trace.Span;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jdbi.v3.core.Handle;

/**
 * Makes one attempt on messages, whether they are delivered, deferred, held or dead letters
 * (worker/design.md, "The life of a message"). Thread-safe. The caller submits the messages of a
 * group one call at a time; across processes, the lock on the group's row orders them.
 */
public record Processor(
    ProcessingScope scope,
    Decoder decoder,
    GroupStore store,
    BatchStore batches,
    GroupOrder order,
    AttemptRecorder attempts,
    EffectCalls effects,
    HandlerCall handler,
    FailureHandler failures,
    PendingWrites pendingWrites,
    AttemptSpans spans) {

  /** Each message takes several round trips, during which its group is locked. */
  private static final int MAX_HELD_TOGETHER = 64;

  /**
   * Applies all messages in one transaction, or none of them; duplicates among them are skipped.
   * Messages of blocked groups are held together. A single message that is not next in its group
   * gets another fate, such as duplicate or held.
   *
   * @param envelopes messages of one topic; those of one group in their order. Held messages share
   *     a transaction only in a redrive, and only with their own group
   * @return the outcome of all messages. Failures of a message or of the database are outcomes too
   */
  public Outcome process(List<Envelope> envelopes, HandlerSlot slot) {
    List<Attempt> batch = new ArrayList<>(envelopes.size());
    for (Envelope envelope : envelopes) {
      batch.add(new Attempt(envelope, decoder));
      scope.faults().passed(Step.DECODED);
    }
    List<Attempt> sorted = Attempt.inLockOrder(batch.stream());
    Function<Map<Attempt, Span>, Outcome> work =
        own -> LogScope.call(() -> attempt(sorted, thread(sorted, own, slot)));
    try {
      return end(sorted, spans.around(batch, batch.size() > 1 && handler.takesBatches(), work));
    } finally {
      attempts.ended(sorted.get(0)); // After a fatal error, other consumers may continue.
    }
  }

  HandlerThread thread(List<Attempt> batch, Map<Attempt, Span> ownSpans, HandlerSlot slot) {
    return new HandlerThread(
        slot, ownSpans, new HashSet<>(), it -> end(batch, failures.outcome(batch, Set.of(), it)));
  }

  /** The life of a message. */
  Outcome attempt(List<Attempt> batch, HandlerThread thread) {
    try {
      batch.forEach(attempt -> pendingWrites.flush(attempt.key()));
      return batch.size() == 1 ? attemptAlone(batch.get(0), thread) : attemptShared(batch, thread);
    } catch (Exception failure) {
      return failures.outcome(batch, thread.culprits(), failure); // Split, retry or give up.
    }
  }

  /** Takes the steps in order. Each has its own transaction, and most messages need only one. */
  private Outcome attemptAlone(Attempt attempt, HandlerThread thread) throws Exception {
    if (attempt.needsPreparation() && prepare(attempt) instanceof StepResult.End end) {
      return end.outcome();
    }
    attempt.begin();
    if (effects.perform(attempt, thread) instanceof StepResult.End end) {
      return end.outcome();
    }
    if (!attempt.incoming().isHeld() && tryFastPath(attempt, thread)) {
      return new Outcome.Applied(false);
    }
    return takeGeneralPath(attempt, thread);
  }

  /** Records the attempt before it starts, so that a crash counts, or settles the message. */
  private StepResult prepare(Attempt attempt) {
    return MessageTransaction.call(
        scope.jdbi(),
        it -> order.ifNext(it.handle(), attempt, next -> attempts.start(next, attempt)));
  }

  /** Applies a message that is new and next. Otherwise rolls back, and returns false. */
  private boolean tryFastPath(Attempt attempt, HandlerThread thread) throws Exception {
    return MessageTransaction.call(
        scope.handlerJdbi(),
        transaction -> {
          if (!store.enterIfNext(transaction.handle(), attempt)) {
            transaction.setRollbackOnly();
            return false;
          }
          handler.run(transaction, BatchPlan.Apply.of(attempt), thread);
          return true;
        });
  }

  /** Locks the group, lets the rules decide, and runs the handler if the message is next. */
  private Outcome takeGeneralPath(Attempt attempt, HandlerThread thread) throws Exception {
    return MessageTransaction.call(
        scope.handlerJdbi(),
        transaction -> {
          Outcome outcome = order.settle(transaction.handle(), attempt, NextMessage::apply);
          if (outcome instanceof Outcome.Applied) {
            handler.run(transaction, BatchPlan.Apply.of(attempt), thread);
          } else {
            // An effect that has happened is recorded even if its message is not applied.
            effects.record(transaction.handle(), attempt);
          }
          return outcome;
        });
  }

  /** Applies or holds a batch in one transaction, or splits it without running a handler. */
  private Outcome attemptShared(List<Attempt> batch, HandlerThread thread) throws Exception {
    Set<Attempt> unshareable = batch.stream().filter(this::needsOwnTransaction).collect(toSet());
    if (!unshareable.isEmpty()) {
      return failures.split(batch, unshareable);
    }
    batch.forEach(Attempt::begin);
    return MessageTransaction.call(
        scope.handlerJdbi(),
        transaction -> {
          BatchPlan plan =
              batch.getFirst().incoming().isHeld()
                  ? new HeldBatchStore(batches, order).enter(transaction.handle(), batch)
                  : batches.enter(transaction.handle(), batch, List.of());
          Outcome outcome =
              switch (plan) {
                case BatchPlan.Apply apply ->
                    apply.outcome(handler.run(transaction, apply, thread));
                case BatchPlan.Blocked blocked -> holdOrSplit(transaction.handle(), batch, blocked);
                case BatchPlan.RollBack(Set<Attempt> toIsolate) -> failures.split(batch, toIsolate);
                case BatchPlan.Outdated _ -> new Outcome.Unprocessed();
              };
          if (outcome instanceof Outcome.Split || outcome instanceof Outcome.Unprocessed) {
            transaction.setRollbackOnly();
          }
          return outcome;
        });
  }

  /**
   * Holds the messages of blocked groups in a transaction without other messages, whose handlers
   * would keep these groups locked against an operator.
   */
  private Outcome holdOrSplit(Handle handle, List<Attempt> batch, BatchPlan.Blocked blocked) {
    Set<Attempt> messages = blocked.messages();
    int together = Math.min(messages.size(), MAX_HELD_TOGETHER);
    if (together < batch.size()) {
      return failures.split(batch, messages, together, Envelope.NO_BATCH_LIMIT);
    }
    return order
        .holdAll(handle, batch, blocked.groups())
        .orElseGet(() -> failures.split(batch, messages));
  }

  private boolean needsOwnTransaction(Attempt attempt) {
    return attempt.needsPreparation() || LogScope.call(() -> effects.mayHaveEffect(attempt));
  }

  /** Ends the attempts, and reports the messages whose fate is committed. */
  Outcome end(List<Attempt> batch, Outcome outcome) {
    attempts.ended(batch.get(0));
    if (batch.size() > 1) {
      scope.report(listener ->
          listener.shared(
              outcome instanceof Outcome.Applied
                  || outcome instanceof Outcome.WithDuplicates
                  || outcome instanceof Outcome.Held));
    }
    reportSettled(batch, outcome);
    return outcome;
  }

  void reportSettled(List<Attempt> batch, Outcome outcome) {
    for (Attempt attempt : batch) {
      if (outcome.of(attempt.envelope()) instanceof Outcome.Settled settled) {
        scope.faults().passed(settledStep(attempt.envelope().source()));
        failures.settled(attempt.envelope().source(), settled);
        scope.report(it -> it.settled(attempt.envelope().raw(), attempt.number(), settled));
        if (settled instanceof Outcome.Duplicate duplicate) {
          duplicate.result().ifPresent(result -> handler.repeated(attempt, result));
        }
      }
    }
  }

  private static Step settledStep(Source source) {
    if (source instanceof Source.Held) {
      return Step.DRAINED;
    }
    return source instanceof Source.Redrive ? Step.REDRIVEN : Step.COMMITTED;
  }
}
