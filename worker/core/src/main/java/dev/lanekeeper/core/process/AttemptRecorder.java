package dev.lanekeeper.core.process;

import dev.lanekeeper.core.fault.Step;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.effect.ClaimedEffectException;
import dev.lanekeeper.core.process.failure.RetryPolicy;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.effect.CallClaims;
import dev.lanekeeper.core.store.effect.Effect;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.Effects;
import dev.lanekeeper.core.store.group.GroupEvent;
import dev.lanekeeper.core.store.group.GroupHistory;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Attempts;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Records attempts in the database (ops/adr/0003). A failed attempt is recorded afterwards. If the
 * message may have crashed a worker before, its attempt is recorded in advance, so that another
 * crash counts too. Such a record is <em>released</em> (undone) if the environment causes the
 * failure, as in a database outage. Thread-safe.
 */
record AttemptRecorder(ProcessingScope scope, RetryPolicy retryPolicy, SuspectSlot suspects) {

  private static final GroupHistory HISTORY = new GroupHistory();

  /** Records the attempt that is about to start on a message that is next in its group. */
  StepResult start(GroupOrder.NextMessage next, Attempt attempt) {
    Handle handle = next.handle();
    Envelope envelope = attempt.envelope();
    IncomingMessage message = attempt.incoming();
    if (message.decoded().problem().isPresent()) {
      String error = ErrorText.of(message.decoded().problem().get());
      return new StepResult.End(next.giveUp(Reason.REJECTED, 0, error, /* mayRecover= */ false));
    }
    Attempts.Recorded known = new Attempts(message).read(handle);
    boolean hasUnknownAttempts = known.started() > envelope.failures().counted();
    if (hasUnknownAttempts && known.owner().is(scope.workerId())) {
      // The commit of this process's earlier record has succeeded despite an error.
      attempt.setNumber(known.started(), true);
      return StepResult.PROCEED;
    }
    if (known.owner().isOtherLiveProcess(scope.workerId())) {
      return new StepResult.End(Outcome.TryAgain.elsewhere(envelope));
    }
    boolean wasInterrupted =
        known.owner().process().isPresent() && !known.owner().is(scope.workerId());
    requireUnclaimed(handle, message);
    int before = Math.max(known.started(), envelope.failures().counted());
    if (!envelope.source().getsOneAttempt()) {
      if (retryPolicy.isExhaustedAfter(before)) {
        attempt.setNumber(before, false);
        String error =
            envelope
                .failures()
                .lastError()
                .or(() -> known.lastError().filter(_ -> !wasInterrupted))
                .orElseGet(() -> unfinished(known));
        return new StepResult.End(
            next.giveUp(Reason.ATTEMPTS, before, error, /* mayRecover= */ true));
      }
      if (wasInterrupted && !suspects.tryEnter(attempt)) {
        String reason = "another message suspected of crashing a worker is running in isolation";
        return new StepResult.End(
            new Outcome.TryAgain(
                SuspectSlot.RECHECK_INTERVAL, new IllegalStateException(reason), envelope));
      }
    }
    if (wasInterrupted) {
      HISTORY.record(handle, message, GroupEvent.FAILED, "", known.started(), unfinished(known));
    }
    // A crash counts only against a message that ran in isolation, so its neighbours lose nothing.
    boolean countsCrash = wasInterrupted || envelope.source().getsOneAttempt();
    new Attempts(message)
        .start(
            handle,
            countsCrash ? before + 1 : before,
            envelope.failures().lastError(),
            scope.workerId());
    handle.afterCommit(() -> {
      attempt.setNumber(before + 1, true);
      scope.faults().passed(Step.ATTEMPT_RECORDED);
    });
    return StepResult.PROCEED;
  }

  /**
   * Another process may still be making the call, even if this handler has no effects. An
   * unfinished attempt is then no sign of a crash.
   */
  private static void requireUnclaimed(Handle handle, IncomingMessage incoming) {
    Optional<Duration> left =
        new Effects().find(handle, EffectKey.of(incoming.message())).flatMap(Effect::claimLeft);
    if (left.isPresent()) {
      throw ClaimedEffectException.busy(left.get());
    }
  }

  /**
   * Throws if another process has claimed the call of a message that a handler is about to get. A
   * non-transactional listener can do so until the group is locked, so this runs in the handler's
   * transaction.
   */
  static void requireUnclaimed(Handle handle, List<Attempt> batch) {
    List<IncomingMessage> messages =
        batch.stream().filter(Attempt::mayBeCalledElsewhere).map(Attempt::incoming).toList();
    if (messages.size() <= 1
        || CallClaims.hasCall(handle, batch.getFirst().key().consumerGroup())) {
      messages.forEach(message -> requireUnclaimed(handle, message));
    }
  }

  private static String unfinished(Attempts.Recorded known) {
    return (known.started() == 0 ? "an attempt" : "attempt " + known.started())
        + " did not end: the worker stopped or crashed"
        + known.lastError().map(error -> "\nbefore that: " + error).orElse("");
  }

  /** Lets the next suspect run, if this attempt was the running suspect. */
  void ended(Attempt attempt) {
    suspects.leave(attempt);
  }

  /**
   * Releases an attempt that does not count, if it was recorded. Idempotent.
   *
   * @param error replaces the message's last error
   */
  void release(Attempt attempt, Optional<String> error) {
    Attempts attempts = new Attempts(attempt.incoming());
    MessageTransaction.run(
        scope.jdbi(),
        handle -> {
          if (attempt.isRecorded()) {
            attempts.release(handle, attempt.number(), error, scope.workerId());
          } else {
            error.ifPresent(text -> attempts.recordErrorOfHeld(handle, text));
          }
        });
  }

  /** Records that an attempt has failed, and that its message is not given up. */
  void fail(Attempt attempt, Throwable failure) {
    String error = ErrorText.of(failure);
    try {
      MessageTransaction.run(
          scope.jdbi(),
          handle -> {
            new Attempts(attempt.incoming())
                .fail(handle, attempt.number(), error, scope.workerId());
            HISTORY.record(
                handle, attempt.incoming(), GroupEvent.FAILED, "", attempt.number(), error);
          });
    } catch (RuntimeException unavailable) {
      // The next envelope keeps the error, which is recorded when the next attempt starts.
      failure.addSuppressed(unavailable);
    }
  }
}
