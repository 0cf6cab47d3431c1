package dev.lanekeeper.core.process;

import dev.lanekeeper.core.process.failure.AbandonedAttemptError;
import dev.lanekeeper.core.process.failure.HandlerTimeoutException;
import dev.lanekeeper.core.process.failure.LostConnectionException;
import dev.lanekeeper.core.store.IncomingMessage;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One call of a handler, and the worker's calls on its connection that follow. Either may time out
 * until {@link #finish}. Thread-safe.
 */
final class RunningHandler {

  private static final List<String> DRIVER_PACKAGES =
      List.of("org.postgresql.", "org.mariadb.", "com.mysql.", "org.h2.");

  private final Thread thread = Thread.currentThread();
  private final IncomingMessage message;
  private final HandlerWatchdog.Call call;
  private final long startedAt;
  private List<StackTraceElement> lastStack = List.of();
  private int samplesInStatement;
  private boolean hasLeftHandler;
  private boolean hasOwnFailure;
  private boolean finished;
  private volatile boolean reported;
  private volatile boolean isOverdue;
  private boolean abandoned;
  private volatile @Nullable HandlerTimeoutException timeout;

  /** Creates an instance for a handler call that runs in the current thread. */
  RunningHandler(IncomingMessage message, HandlerWatchdog.Call call, long startedAt) {
    this.message = message;
    this.call = call;
    this.startedAt = startedAt;
  }

  IncomingMessage incoming() {
    return message;
  }

  boolean isInTransaction() {
    return call.externalTime().isEmpty();
  }

  Duration age(long now) {
    return Duration.ofNanos(now - startedAt);
  }

  /**
   * Returns whether the call has exceeded both the given limit and the maximum duration, if any,
   * that the handler declared for its call to another service.
   */
  boolean exceeds(Duration limit, long now) {
    return age(now).compareTo(limit) > 0
        && age(now).compareTo(call.externalTime().orElse(limit)) > 0;
  }

  /** Returns an exception with the handler's current stack trace. */
  HandlerTimeoutException snapshot(String message) {
    return new HandlerTimeoutException(message, thread.getStackTrace());
  }

  /**
   * Samples the thread, and returns how often in a row it was at the same place in a JDBC driver.
   */
  synchronized int sampleStatement() {
    List<StackTraceElement> stack = List.of(thread.getStackTrace());
    boolean isInDriver =
        stack.stream()
            .anyMatch(frame -> DRIVER_PACKAGES.stream().anyMatch(frame.getClassName()::startsWith));
    samplesInStatement = isInDriver && stack.equals(lastStack) ? samplesInStatement + 1 : 0;
    lastStack = stack;
    return samplesInStatement;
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

  /** Notes that {@link #timeOut} is about to run, so that the call needs no further check. */
  void markOverdue() {
    isOverdue = true;
  }

  boolean isOverdue() {
    return isOverdue;
  }

  /**
   * Fails the attempt, unless the call has finished. Holds the monitor until the transaction is
   * aborted, so that the handler's thread cannot pass its connection on.
   */
  @SuppressWarnings("Interruption") // Synchronized, so the thread is still in this call.
  synchronized void timeOut(String reason) {
    if (finished) {
      return;
    }
    timeout = snapshot(reason);
    // Abort the transaction before interrupting the thread, because H2 closes its database file if
    // a statement is interrupted.
    call.abort().accept(timeout);
    thread.interrupt();
    // A driver gives up on a closed connection, so only a handler can keep its thread.
    abandoned = !hasLeftHandler && call.thread().abandon(timeout);
  }

  /**
   * Notes that the handler has returned or thrown; must run in its thread. Throws if the call has
   * timed out, even if the handler returned normally.
   */
  synchronized void leaveHandler(boolean hasThrown) {
    if (timeout != null) {
      finish();
    }
    hasLeftHandler = true;
    hasOwnFailure = hasThrown;
  }

  /**
   * Ends the time in which the call can time out; must run in the handler's thread. Throws if it
   * has timed out, unless the handler had thrown before. Idempotent.
   *
   * @throws LostConnectionException if the handler had returned in time. The database may only be
   *     slow, so that uses no attempt unless it keeps happening
   */
  synchronized void finish() {
    finished = true;
    if (timeout != null) {
      Thread.interrupted();
      if (abandoned) {
        throw new AbandonedAttemptError();
      }
      if (!hasLeftHandler) {
        throw timeout;
      }
      if (!hasOwnFailure) {
        throw lostAfterReturn(timeout);
      }
    }
  }

  private static LostConnectionException lostAfterReturn(HandlerTimeoutException timeout) {
    var lost =
        new LostConnectionException(
            "the handler has returned, but its connection then did not answer in time. The database"
                + " is slow, or the handler has left a result or a statement open",
            null,
            false);
    lost.setStackTrace(timeout.getStackTrace());
    return lost;
  }
}
