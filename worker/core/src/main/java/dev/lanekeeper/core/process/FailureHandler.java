package dev.lanekeeper.core.process;

import dev.lanekeeper.common.settings.Passwords;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.FailureRules.Verdict;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.GroupFullException;
import dev.lanekeeper.core.process.failure.HandlerTimeoutException;
import dev.lanekeeper.core.process.failure.LostConnectionException;
import dev.lanekeeper.core.process.failure.RetryPolicy;
import dev.lanekeeper.core.process.failure.UnusableTablesException;
import dev.lanekeeper.core.process.transaction.MessageTransaction;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.sql.EnvironmentFailure;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Executes what follows a failure: a batch is split, and a single message waits, is retried or is
 * given up, as the {@link FailureRules} decide (worker/design.md, "Failures"). Thread-safe.
 */
final class FailureHandler {

  private static final Logger log = LoggerFactory.getLogger(FailureHandler.class);

  /** A few deadlocks or lock timeouts of one message are normal under load. */
  private static final int UNREPORTED_LOCK_FAILURES = 2;

  /** From this failure in a row that uses no attempt, a message's error is logged and recorded. */
  private static final int FIRST_REPORTED_WAIT = 5;

  /** A larger batch is divided into four, so that less work is rolled back again. */
  private static final int MAX_HALVED = 32;

  private final FailureClassifier classifier = new FailureClassifier();
  private final LongAdder settled = new LongAdder();
  private final Set<Class<?>> loggedFailures = ConcurrentHashMap.newKeySet();
  private final ProcessingScope scope;
  private final GroupOrder order;
  private final AttemptRecorder attempts;
  private final EffectCalls effects;
  private final PendingWrites pendingWrites;
  private final ConnectionLosses connectionLosses;
  private final FailureRules rules;
  private final CircuitBreaker breaker;
  private final FailureRun run;

  FailureHandler(
      ProcessingScope scope,
      GroupOrder order,
      AttemptRecorder attempts,
      EffectCalls effects,
      PendingWrites pendingWrites,
      RetryPolicy retryPolicy,
      CircuitBreaker breaker,
      FailureRun run) {
    this.scope = scope;
    this.order = order;
    this.attempts = attempts;
    this.effects = effects;
    this.pendingWrites = pendingWrites;
    this.connectionLosses = new ConnectionLosses(scope.jdbi(), scope.dialect());
    this.rules = new FailureRules(retryPolicy);
    this.breaker = breaker;
    this.run = run;
  }

  /** Counts a message whose result was committed, as evidence that the database works. */
  void settled(Source source, Outcome.Settled outcome) {
    settled.increment();
    breaker.succeeded();
    if (outcome instanceof Outcome.Applied) {
      run.applied(source);
    }
  }

  /**
   * Returns the outcome of attempts that threw. Their transaction has rolled back.
   *
   * @param culprits the messages of a batch that are known to have caused the failure
   */
  Outcome outcome(List<Attempt> batch, Set<Attempt> culprits, Exception thrown) {
    Attempt first = batch.getFirst();
    first.effect().ifPresent(_ -> pendingWrites.add(first.key(), () -> effects.record(first)));
    Exception failure = thrown;
    if (first.number() > 0) {
      try {
        // This finds out whether a handler has committed, and stores the result of a call.
        batch.forEach(attempt -> pendingWrites.flush(attempt.key()));
      } catch (RuntimeException unavailable) {
        unavailable.addSuppressed(thrown);
        failure = unavailable;
      }
    }
    if (batch.stream().allMatch(Attempt::isPartlyApplied)) {
      return new Outcome.Parked(Fate.HELD, Reason.PARTLY_APPLIED);
    }
    return batch.size() > 1 ? split(batch, culprits, failure) : outcome(first, failure);
  }

  /** Gives the culprits their own transactions. If none is known, divides the batch. */
  Outcome.Split split(List<Attempt> batch, Set<Attempt> culprits) {
    int parts = batch.size() > MAX_HALVED ? 4 : 2;
    int partSize = (batch.size() + parts - 1) / parts;
    return split(batch, culprits, 1, culprits.isEmpty() ? partSize : Envelope.NO_BATCH_LIMIT);
  }

  /** Limits the number of messages in the next transactions of the culprits, and of the others. */
  Outcome.Split split(
      List<Attempt> batch, Set<Attempt> culprits, int culpritLimit, int otherLimit) {
    List<Envelope> next =
        batch.stream()
            .map(it -> it.envelope().limitedTo(culprits.contains(it) ? culpritLimit : otherLimit))
            .toList();
    return new Outcome.Split(next, culprits.stream().map(Attempt::envelope).toList(), false);
  }

  /** Splitting is safe even if the commit has succeeded, because the inbox finds the duplicates. */
  private Outcome split(List<Attempt> batch, Set<Attempt> culprits, Exception failure) {
    // A failure that occurs only in shared transactions is reported nowhere else.
    boolean isNew =
        !(failure instanceof LostLeaseException) && loggedFailures.add(failure.getClass());
    log.atLevel(isNew ? Level.INFO : Level.DEBUG)
        .log(
            "{} messages could not share a transaction, so they are tried separately. This is logged"
                + " once for each kind of failure: {}",
            batch.size(),
            ErrorText.brief(failure));
    boolean hasWaited =
        failure instanceof HandlerTimeoutException
            || classifier.classify(failure) == FailureClassifier.Kind.ENVIRONMENT;
    boolean wouldEachPartWait = classifier.isOutage(failure) || (hasWaited && culprits.isEmpty());
    Outcome.Split split =
        wouldEachPartWait ? split(batch, Set.copyOf(batch)) : splitAfterFailure(batch, culprits);
    return new Outcome.Split(
        split.next(),
        split.culprits(),
        classifier.isCausedBy(EnvironmentFailure.CONTENTION, failure));
  }

  /**
   * If the first message has failed, the handler may fail on all, and each would roll back a batch.
   * The others therefore share again only if they come from no earlier split.
   */
  private Outcome.Split splitAfterFailure(List<Attempt> batch, Set<Attempt> culprits) {
    if (!culprits.contains(batch.getFirst())) {
      return split(batch, culprits);
    }
    boolean wasLimited = batch.getFirst().envelope().maxBatch() < Envelope.NO_BATCH_LIMIT;
    return split(batch, culprits, 1, wasLimited ? 1 : batch.size());
  }

  private Outcome outcome(Attempt attempt, Exception thrown) {
    if (thrown instanceof BehindDeferredException || thrown instanceof LostLeaseException) {
      release(attempt, Optional.empty(), thrown);
      return thrown instanceof LostLeaseException
          ? new Outcome.Unprocessed()
          : new Outcome.BehindDeferred();
    }
    if (attempt.number() == 0) {
      return waitForDatabase(attempt, attempt.envelope().failures(), thrown);
    }
    Throwable failure = explain(attempt, thrown);
    Verdict verdict = rules.decide(attempt.envelope(), attempt.number(), failure, settled.sum());
    report(attempt, verdict.kind(), failure);
    if (verdict.action() != FailureRules.Action.WAIT) {
      run.failed(attempt, failure, rules.isRejectedByHandler(failure));
    }
    return switch (verdict.action()) {
      case WAIT -> waitWithoutCounting(attempt, verdict.failures(), failure, thrown);
      case RETRY -> countAndRetry(attempt, verdict.failures(), failure, thrown);
      case GIVE_UP -> giveUp(attempt, verdict, failure);
    };
  }

  /** Returns an exception that names the cause, if the thrown one only shows its symptom. */
  private Throwable explain(Attempt attempt, Exception thrown) {
    Throwable failure = connectionLosses.explain(attempt.envelope(), thrown);
    return attempt.hasHandlerStarted() ? failure : UnusableTablesException.explain(failure);
  }

  private Outcome waitWithoutCounting(
      Attempt attempt, Failures next, Throwable failure, Exception thrown) {
    int earlierWaits = attempt.envelope().failures().waits();
    if (earlierWaits == 0 && failure instanceof UnusableTablesException) {
      scope.report(listener -> listener.internalStatementFailed(failure));
    }
    if (earlierWaits >= UNREPORTED_LOCK_FAILURES
        && attempt.hasHandlerStarted()
        && classifier.isCausedBy(EnvironmentFailure.CONTENTION, failure)) {
      scope.report(it -> it.waitsForLock(attempt.incoming().decoded(), failure));
    }
    release(attempt, errorToRecord(attempt, failure), thrown);
    Duration delay = rules.delay(failure, next.waits());
    return new Outcome.TryAgain(delay, thrown, reportWait(attempt, next, failure));
  }

  private Outcome countAndRetry(
      Attempt attempt, Failures next, Throwable failure, Exception thrown) {
    attempts.fail(attempt, failure);
    Duration delay = rules.delay(failure, next.counted());
    return new Outcome.TryAgain(delay, thrown, attempt.envelope().after(next));
  }

  private Outcome giveUp(Attempt attempt, Verdict verdict, Throwable failure) {
    Reason reason = rules.reason(verdict.kind(), failure);
    boolean mayRecover = reason == Reason.ATTEMPTS || !classifier.isDeliberateRejection(failure);
    Function<GroupOrder.NextMessage, Outcome> giveUp =
        next -> next.giveUp(reason, attempt.number(), ErrorText.of(failure), mayRecover);
    try {
      return MessageTransaction.call(
          scope.jdbi(), it -> order.settle(it.handle(), attempt, giveUp));
    } catch (BehindDeferredException behind) {
      return new Outcome.BehindDeferred();
    } catch (RuntimeException unavailable) {
      unavailable.addSuppressed(failure);
      return waitForDatabase(attempt, verdict.failures(), unavailable);
    }
  }

  /** Schedules a retry after one of the worker's own statements failed, which is no attempt. */
  private Outcome waitForDatabase(Attempt attempt, Failures soFar, Exception thrown) {
    Throwable failure = connectionLosses.explain(attempt.envelope(), thrown);
    report(attempt, FailureClassifier.Kind.ENVIRONMENT, UnusableTablesException.explain(failure));
    if (soFar.waits() == 0 && classifier.classify(failure) != FailureClassifier.Kind.ENVIRONMENT) {
      scope.report(listener -> listener.internalStatementFailed(failure));
    }
    Failures next = soFar.afterWait(failure, rules.streakAfter(soFar, failure));
    Duration delay = rules.delay(failure, next.waits());
    return new Outcome.TryAgain(delay, failure, reportWait(attempt, next, failure));
  }

  /**
   * Logs a handler that keeps failing without using an attempt, and returns the envelope for its
   * retry. The message becomes a suspect, because such an attempt has a row that can carry the
   * error. Its success deletes that row, also in another worker, for which it is a suspect too.
   */
  private Envelope reportWait(Attempt attempt, Failures failures, Throwable failure) {
    Envelope next = attempt.envelope().after(failures);
    if (!attempt.hasHandlerStarted()) {
      return next;
    }
    int waits = failures.waits();
    if (waits >= FIRST_REPORTED_WAIT && !breaker.isOpen()) {
      scope.report(it -> it.keepsFailing(attempt.incoming().decoded(), waits, failure));
    }
    // The attempt whose failure would be the first reported one already needs its row.
    return waits + 1 >= FIRST_REPORTED_WAIT ? next.asSuspect() : next;
  }

  /**
   * Returns the error of a failure that uses no attempt, if operators need it. A redrive has no
   * retries, so its first failure counts. A dead letter keeps its error.
   */
  private static Optional<String> errorToRecord(Attempt attempt, Throwable failure) {
    Source source = attempt.envelope().source();
    boolean isNeeded =
        source.getsOneAttempt()
            ? source instanceof Source.Redrive && attempt.hasHandlerStarted()
            : attempt.envelope().failures().waits() + 1 >= FIRST_REPORTED_WAIT;
    if (!isNeeded) {
      return Optional.empty();
    }
    String error = Passwords.masked(ErrorText.of(failure));
    Optional<String> givenUpFor =
        source instanceof Source.Stored stored && !stored.row().message().reason().isWaiting()
            ? stored.row().message().lastError()
            : Optional.empty();
    return Optional.of(givenUpFor.map(own -> ErrorText.withLaterError(own, error)).orElse(error));
  }

  /** Undoes the record of an attempt that does not count, now or when the database is back. */
  private void release(Attempt attempt, Optional<String> error, Exception failure) {
    if (attempt.isRecorded() || (attempt.incoming().isHeld() && error.isPresent())) {
      pendingWrites.add(attempt.key(), () -> attempts.release(attempt, error));
      try {
        pendingWrites.flush(attempt.key());
      } catch (RuntimeException unavailable) {
        failure.addSuppressed(unavailable);
      }
    }
  }

  private void report(Attempt attempt, FailureClassifier.Kind kind, Throwable failure) {
    if (failure instanceof LostConnectionException) {
      scope.report(it -> it.connectionLost(attempt.incoming().decoded(), failure));
    } else if (failure instanceof GroupFullException) {
      scope.report(it -> it.groupFull(attempt.key()));
    }
    scope.report(it -> it.failed(kind, failure));
    if (classifier.isServiceOutage(failure)) {
      breaker.serviceFailed(attempt.key(), failure);
    } else if (classifier.isOutage(failure)) {
      breaker.failed(failure);
    }
  }
}
