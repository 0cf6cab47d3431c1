package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.process.effect.EffectRecords;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.AttemptCounter;
import dev.lanekeeper.engine.internal.store.GroupEvent;
import dev.lanekeeper.engine.internal.store.GroupHistory;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jspecify.annotations.Nullable;

/**
 * Records attempts in the database (ops/adr/0003). A failed attempt is recorded afterwards. If the
 * message may have crashed a worker before, its attempt is recorded in advance, so that another
 * crash counts too. Such a record is <em>released</em> (undone) if the environment causes the
 * failure, as in a database outage. Thread-safe.
 */
final class AttemptRecorder {
  private static final Duration RECHECK_INTERVAL = Duration.ofMillis(50);

  private final GroupHistory history = new GroupHistory();
  private final Jdbi jdbi;
  private final EffectRecords effects;
  private final PendingWrites pendingWrites;
  private final FailureHandler failures;
  private final FaultPoints faults;
  private final String self;

  /**
   * The running message that is suspected of having crashed a worker, because its recorded attempt
   * never ended. Suspects run one at a time, so that another crash is counted only against the
   * message that caused it. Correctness does not depend on this field.
   */
  private final AtomicReference<@Nullable ProcessingState> suspect = new AtomicReference<>();

  /**
   * @param self the unique id of this process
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
   * Records the attempt that is about to start on a message that is next in its group.
   *
   * @param group the group's locked row
   * @return an outcome if the attempt must not start; empty if it may start after the commit
   */
  Optional<Outcome> start(
      Handle handle, Candidate candidate, MessageGroup group, ProcessingState state) {
    AttemptCounter.RecordedAttempts known = candidate.attempts().read(handle);
    boolean mayHaveCrashed = known.started() > state.failedAttempts();
    if (known.attemptOwner().is(self) && mayHaveCrashed) {
      // Reuse the attempt that this process has already recorded: either the commit of that record
      // succeeded despite an error, or the attempt has not been released yet.
      pendingWrites.cancel(candidate.incoming().message().dedupKey());
      state.recorded(candidate, known.started());
      return Optional.empty();
    }
    if (known.attemptOwner().isOtherLiveProcess(self)) {
      return Optional.of(Outcome.TryAgain.elsewhere());
    }
    if (mayHaveCrashed) {
      effects.requireUnclaimed(handle, candidate.incoming());
    }
    int before = Math.max(known.started(), state.failedAttempts());
    if (!candidate.getsOneAttempt()) {
      if (failures.isExhaustedAfter(before)) {
        state.begin(before);
        // If the handler has completed a call to an external service, record its result first.
        // Otherwise the message would be given up with the reason that the call's outcome is
        // unknown.
        effects.recordResult(handle, state.effect());
        Reason reason = effects.reason(handle, candidate.incoming(), Reason.ATTEMPTS);
        String error = state.lastError().orElseGet(() -> unfinishedAttemptError(known));
        return Optional.of(candidate.giveUp(handle, group, reason, before, error));
      }
      if (mayHaveCrashed && !suspect.compareAndSet(null, state)) {
        return Optional.of(
            new Outcome.TryAgain(
                RECHECK_INTERVAL,
                new IllegalStateException(
                    "another message suspected of crashing a worker is running in isolation")));
      }
    }
    if (mayHaveCrashed && known.attemptOwner().process().isPresent()) {
      history.record(
          handle,
          candidate.incoming(),
          GroupEvent.FAILED,
          "",
          known.started(),
          unfinishedAttemptError(known));
    }
    candidate.attempts().start(handle, before + 1, state.lastError(), self);
    handle.afterCommit(
        () -> {
          state.recorded(candidate, before + 1);
          faults.passed(Step.ATTEMPT_RECORDED);
        });
    return Optional.empty();
  }

  private static String unfinishedAttemptError(AttemptCounter.RecordedAttempts known) {
    return "attempt "
        + known.started()
        + " did not end: the worker stopped or crashed"
        + known.lastError().map(error -> "\nbefore that: " + error).orElse("");
  }

  /** Lets the next suspect run, if this message was the running suspect. */
  void ended(ProcessingState state) {
    suspect.compareAndSet(state, null);
  }

  /** Releases a recorded attempt that does not count. */
  void release(ProcessingState state, Exception failure) {
    try {
      state
          .recorded()
          .ifPresent(
              attempt -> MessageTransaction.run(jdbi, handle -> attempt.release(handle, self)));
      state.released();
    } catch (RuntimeException unavailable) {
      failure.addSuppressed(unavailable); // The next attempt reuses the record.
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
      // The message's ProcessingState keeps the error of the failed attempt, so that it is recorded
      // when the next attempt starts.
      failure.addSuppressed(unavailable);
    }
  }

  /**
   * Called when a message leaves this process without a committed result. Schedules database writes
   * that release the attempt recorded in advance, and store the result of a completed call to an
   * external service.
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
        .ifPresent(effect -> pendingWrites.add(effect.key(), () -> effects.recordResult(effect)));
  }
}
