package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.api.ConflictingMessageException;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.message.RawMessage;
import dev.lanekeeper.engine.internal.process.effect.UnknownEffectException;
import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import dev.lanekeeper.engine.internal.process.failure.LostConnectionException;
import dev.lanekeeper.engine.internal.process.failure.RetryPolicy;
import dev.lanekeeper.engine.internal.process.failure.UnusableTablesException;
import dev.lanekeeper.engine.internal.store.EnvironmentFailure;
import dev.lanekeeper.engine.internal.store.Reason;
import java.time.Duration;
import java.util.concurrent.atomic.LongAdder;

/**
 * Chooses the action after a failed attempt, based on the cause and the attempt number.
 * Thread-safe.
 */
final class FailureHandler {
  private final FailureClassifier classifier = new FailureClassifier();
  private final ConnectionLosses connectionLosses;
  private final RetryPolicy retryPolicy;
  private final Listeners<ProcessListener> listeners;
  private final LongAdder settled = new LongAdder();

  FailureHandler(
      ConnectionLosses connectionLosses,
      RetryPolicy retryPolicy,
      Listeners<ProcessListener> listeners) {
    this.connectionLosses = connectionLosses;
    this.retryPolicy = retryPolicy;
    this.listeners = listeners;
  }

  /**
   * The action that follows a failed attempt.
   *
   * @param delay the time until the next attempt
   * @param reason why the message is given up; only used with {@link Action#GIVE_UP}
   * @param cause the failure as it is recorded
   */
  record Decision(Action action, Duration delay, Reason reason, Throwable cause) {}

  enum Action {
    /** Try again later; the attempt does not count. */
    WAIT,
    /** Try again later; the attempt counts. */
    RETRY,
    /** Do not try again. */
    GIVE_UP
  }

  /** Counts a message whose result was committed, as evidence that the database works. */
  void settled() {
    settled.increment();
  }

  boolean isExhaustedAfter(int attempts) {
    return retryPolicy.isExhaustedAfter(attempts);
  }

  /** Decides what follows an attempt that threw, and updates the state of the message. */
  Decision decide(Candidate message, ProcessingState state, Throwable thrown) {
    Throwable explained = explainConnectionLoss(message, state, thrown);
    Throwable failure =
        state.hasHandlerStarted() ? explained : UnusableTablesException.explain(explained);
    FailureClassifier.Kind kind = kind(state, failure);
    listeners.notifyListeners(listener -> listener.failed(kind, failure));
    if (classifier.isServiceOutage(failure)) {
      listeners.notifyListeners(
          listener -> listener.serviceFailed(message.incoming().key(), failure));
    }
    return switch (kind) {
      case ENVIRONMENT -> {
        int consecutiveFailures = state.environmentFailed();
        if (consecutiveFailures == 1 && failure instanceof UnusableTablesException) {
          listeners.notifyListeners(listener -> listener.internalStatementFailed(failure));
        }
        yield new Decision(
            Action.WAIT, delay(failure, consecutiveFailures), Reason.ATTEMPTS, failure);
      }
      case REJECTED -> new Decision(Action.GIVE_UP, Duration.ZERO, rejection(failure), failure);
      case FAILED -> {
        int attempt = state.currentAttempt();
        state.recordFailure(attempt, ErrorText.of(failure));
        boolean isLast = message.getsOneAttempt() || retryPolicy.isExhaustedAfter(attempt);
        yield new Decision(
            isLast ? Action.GIVE_UP : Action.RETRY,
            delay(failure, attempt),
            Reason.ATTEMPTS,
            failure);
      }
    };
  }

  private FailureClassifier.Kind kind(ProcessingState state, Throwable failure) {
    FailureClassifier.Kind kind = classifier.classify(failure);
    if (kind == FailureClassifier.Kind.ENVIRONMENT
        && classifier.isTimeoutOrLostConnection(failure)) {
      return state.timeoutStreak().recordTimeout(settled.sum())
          ? FailureClassifier.Kind.FAILED
          : kind;
    }
    resetTimeoutStreak(state, failure);
    return kind;
  }

  /**
   * Resets the message's count of consecutive timeouts, unless the failure is lock contention. On
   * MySQL, an update that timed out in an earlier attempt can still hold its locks, so the
   * contention may result from that timeout.
   */
  private void resetTimeoutStreak(ProcessingState state, Throwable failure) {
    if (!classifier.isCausedBy(EnvironmentFailure.CONTENTION, failure)) {
      state.timeoutStreak().reset();
    }
  }

  private Throwable explainConnectionLoss(
      Candidate message, ProcessingState state, Throwable thrown) {
    RawMessage raw = message.incoming().raw();
    Throwable failure = connectionLosses.explain(raw, state, thrown);
    if (failure instanceof LostConnectionException) {
      listeners.notifyListeners(listener -> listener.connectionLost(raw, failure));
    }
    return failure;
  }

  private Duration delay(Throwable failure, int failures) {
    if (classifier.isCausedBy(EnvironmentFailure.TABLE_CHANGED, failure)) {
      // Do not increase the retry delay. Repeated failures are expected after a table was altered,
      // because each pooled connection can fail once on an outdated prepared statement.
      return retryPolicy.delayAfter(1);
    }
    return classifier
        .requestedDelay(failure)
        .map(retryPolicy::bounded)
        .orElseGet(() -> retryPolicy.delayAfter(failures));
  }

  private static Reason rejection(Throwable failure) {
    if (failure instanceof MisroutedMessageException) {
      return Reason.MISROUTED;
    }
    if (failure instanceof UnknownEffectException) {
      return Reason.UNKNOWN_EFFECT;
    }
    return failure instanceof ConflictingMessageException ? Reason.CONFLICT : Reason.REJECTED;
  }

  /** Returns the outcome that schedules a retry of a message whose result could not be recorded. */
  Outcome retryAfterInternalFailure(Candidate message, ProcessingState state, Throwable failure) {
    return retryAfterInternalFailure(state, explainConnectionLoss(message, state, failure));
  }

  /**
   * Returns the outcome that schedules a retry after one of the worker's own statements failed. The
   * failure does not count as an attempt.
   */
  Outcome retryAfterInternalFailure(ProcessingState state, Throwable failure) {
    resetTimeoutStreak(state, failure);
    listeners.notifyListeners(
        listener ->
            listener.failed(
                FailureClassifier.Kind.ENVIRONMENT, UnusableTablesException.explain(failure)));
    int consecutiveFailures = state.environmentFailed();
    if (consecutiveFailures == 1
        && classifier.classify(failure) != FailureClassifier.Kind.ENVIRONMENT) {
      listeners.notifyListeners(listener -> listener.internalStatementFailed(failure));
    }
    return new Outcome.TryAgain(delay(failure, consecutiveFailures), failure);
  }
}
