package dev.lanekeeper.worker.process;

import dev.lanekeeper.worker.effect.EffectRecords;
import dev.lanekeeper.worker.fault.FaultPoints;
import dev.lanekeeper.worker.fault.Step;
import dev.lanekeeper.worker.message.ErrorText;
import dev.lanekeeper.worker.store.AttemptCounter;
import dev.lanekeeper.worker.store.GroupEvent;
import dev.lanekeeper.worker.store.GroupHistory;
import dev.lanekeeper.worker.store.MessageGroup;
import dev.lanekeeper.worker.store.Reason;
import dev.lanekeeper.worker.transaction.MessageTransaction;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Records the attempts: writes them before they start where a crash may have happened, counts them
 * when they fail, and takes them back when their failure says nothing about the message
 * (ops/adr/0003). Thread-safe.
 */
final class AttemptRecorder {
  private static final Duration LOOK_AGAIN = Duration.ofMillis(50);

  private final GroupHistory history = new GroupHistory();
  private final Jdbi jdbi;
  private final EffectRecords effects;
  private final PendingWrites pendingWrites;
  private final FailureHandler failures;
  private final FaultPoints faults;
  private final String self;

  /**
   * The one suspect that runs. A suspect has a recorded start that did not end: either it killed
   * its process, or it was in work when another message did. One by one, whichever kills the
   * process is the only suspect that is charged for it, so the others are charged once at most and
   * are not parked for their neighbour. It serves the count of attempts only; no guarantee rests on
   * it.
   */
  private final AtomicReference<@Nullable ProcessingState> suspect = new AtomicReference<>();

  /**
   * @param self names this process, and no other before or after it
   */
  AttemptRecorder(
      Jdbi jdbi,
      EffectRecords effects,
      PendingWrites pendingWrites,
      FailureHandler failures,
      FaultPoints faults,
      String self) {
    this.jdbi = jdbi;
    this.effects = effects;
    this.pendingWrites = pendingWrites;
    this.failures = failures;
    this.faults = faults;
    this.self = self;
  }

  /**
   * Records the attempt that is about to start on a message that is next.
   *
   * @param group its row, locked
   * @return what is to be done instead; empty if the attempt may start once this is committed
   */
  Optional<Outcome> start(
      Handle handle, Candidate candidate, MessageGroup group, ProcessingState state) {
    AttemptCounter.Known known = candidate.attempts().read(handle);
    boolean mayHaveCrashed = known.started() > state.used();
    if (known.triedBy().is(self) && mayHaveCrashed) {
      // Nobody has used it: its commit was in doubt, or it could not be taken back yet.
      pendingWrites.cancel(candidate.incoming().message().dedupKey());
      state.recorded(candidate, known.started());
      return Optional.empty();
    }
    if (known.triedBy().isAnotherThan(self)) {
      return Optional.of(Outcome.TryAgain.elsewhere());
    }
    if (mayHaveCrashed) {
      effects.requireUnclaimed(handle, candidate.incoming());
    }
    int before = Math.max(known.started(), state.used());
    if (!candidate.getsOneAttempt()) {
      if (failures.isExhaustedAfter(before)) {
        state.begin(before);
        effects.keep(handle, state.effect()); // Before the reason: it is known that it happened.
        Reason reason = effects.reason(handle, candidate.incoming(), Reason.ATTEMPTS);
        String error = state.lastError().orElseGet(() -> unended(known));
        return Optional.of(candidate.giveUp(handle, group, reason, before, error));
      }
      if (mayHaveCrashed && !suspect.compareAndSet(null, state)) {
        return Optional.of(
            new Outcome.TryAgain(
                LOOK_AGAIN,
                new IllegalStateException(
                    "another message that may have killed a worker runs alone")));
      }
    }
    if (mayHaveCrashed && known.triedBy().process().isPresent()) {
      history.record(
          handle, candidate.incoming(), GroupEvent.FAILED, "", known.started(), unended(known));
    }
    candidate.attempts().start(handle, before + 1, state.lastError(), self);
    handle.afterCommit(
        () -> {
          state.recorded(candidate, before + 1);
          faults.passed(Step.ATTEMPT_RECORDED);
        });
    return Optional.empty();
  }

  private static String unended(AttemptCounter.Known known) {
    return "attempt "
        + known.started()
        + " did not end: the worker stopped or crashed"
        + known.lastError().map(error -> "\nbefore that: " + error).orElse("");
  }

  /** The pass over a message has ended: if it was a suspect, the next one may run. */
  void ended(ProcessingState state) {
    suspect.compareAndSet(state, null);
  }

  /** Takes back an attempt that does not count, so that no restart counts it. */
  void release(ProcessingState state, Exception failure) {
    try {
      state
          .recorded()
          .ifPresent(
              attempt -> MessageTransaction.run(jdbi, handle -> attempt.release(handle, self)));
      state.released();
    } catch (RuntimeException unavailable) {
      failure.addSuppressed(unavailable); // The next pass uses the attempt that is recorded.
    }
  }

  /** Records that an attempt failed and another one follows. */
  void fail(Candidate candidate, int number, Throwable failure) {
    try {
      String error = ErrorText.of(failure);
      MessageTransaction.run(
          jdbi,
          handle -> {
            candidate.attempts().fail(handle, number, error, self);
            history.record(handle, candidate.incoming(), GroupEvent.FAILED, "", number, error);
          });
    } catch (RuntimeException unavailable) {
      failure.addSuppressed(unavailable); // The state has it, and the next start records it.
    }
  }

  /**
   * Nobody works on the message any more for now. Its attempt was not used, and an effect that
   * happened has to be recorded before somebody else settles the message.
   */
  void handBack(ProcessingState state) {
    state
        .recorded()
        .ifPresent(
            attempt ->
                pendingWrites.add(
                    attempt.candidate().incoming().message().dedupKey(),
                    () -> MessageTransaction.run(jdbi, handle -> attempt.release(handle, self))));
    state
        .unrecordedEffect()
        .ifPresent(effect -> pendingWrites.add(effect.key(), () -> effects.keep(effect)));
  }
}
