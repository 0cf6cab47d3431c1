package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.process.failure.AbandonedAttemptError;
import dev.lanekeeper.engine.internal.process.failure.HandlerTimeoutException;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One call of a handler, which ends either by returning or by a timeout. Thread-safe. */
final class RunningHandler {

  private final Thread thread = Thread.currentThread();
  private final Attempt attempt;
  private final long startedAt;
  private final Optional<Duration> externalCallTime;
  private final Consumer<Throwable> abort;
  private boolean returned;
  private volatile boolean reported;
  private boolean abandoned;
  private volatile @Nullable HandlerTimeoutException timeout;

  /**
   * Creates an instance for a handler call that runs in the current thread.
   *
   * @param externalCallTime how long the handler's call to another service may take; empty if the
   *     handler runs in a transaction
   * @param abort ends the handler's transaction
   */
  RunningHandler(
      Attempt attempt,
      long startedAt,
      Optional<Duration> externalCallTime,
      Consumer<Throwable> abort) {
    this.attempt = attempt;
    this.startedAt = startedAt;
    this.externalCallTime = externalCallTime;
    this.abort = abort;
  }

  IncomingMessage message() {
    return attempt.message();
  }

  boolean isInTransaction() {
    return externalCallTime.isEmpty();
  }

  Duration age(long now) {
    return Duration.ofNanos(now - startedAt);
  }

  /**
   * Returns whether the call has exceeded both the given limit and the maximum duration, if any,
   * that the handler declared for its call to another service.
   */
  boolean exceeds(Duration limit, long now) {
    return age(now).compareTo(limit) > 0 && age(now).compareTo(externalCallTime.orElse(limit)) > 0;
  }

  /** Returns an exception with the handler's current stack trace. */
  HandlerTimeoutException snapshot(String message) {
    return new HandlerTimeoutException(message, thread.getStackTrace());
  }

  /** Marks the call as hanging, and returns false if it already was. */
  synchronized boolean markHanging() {
    boolean isFirst = !reported;
    reported = true;
    return isFirst;
  }

  boolean isHanging() {
    return reported;
  }

  boolean hasTimedOut() {
    return timeout != null;
  }

  /** Fails the attempt, unless the handler has returned. */
  @SuppressWarnings("Interruption") // Synchronized, so the handler call is still running.
  synchronized void timeOut(String reason) {
    if (returned) {
      return;
    }
    timeout = snapshot(reason);
    // Abort the transaction before interrupting the thread, because H2 closes its database file if
    // a statement is interrupted.
    abort.accept(timeout);
    thread.interrupt();
    attempt.state().timedOut(timeout);
    abandoned = attempt.state().slot().abandon();
  }

  /**
   * Marks the call as finished; must run in the handler's thread. Throws if the call has timed out,
   * even if the handler returned normally.
   */
  synchronized void finish() {
    returned = true;
    if (timeout != null) {
      Thread.interrupted();
      if (abandoned) {
        throw new AbandonedAttemptError();
      }
      attempt.state().throwIfTimedOut();
    }
  }
}
