package dev.lanekeeper.pull;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * One period in which this worker has locked a queue at its broker, with the reader of that period.
 * The lock only avoids duplicate work among workers, but it keeps ordered listeners out.
 * Thread-safe.
 *
 * <p>A frozen worker can outlive its locks. When it wakes up, it starts no message of a queue whose
 * lock is older than 30 s. If two workers still have the same message, the database lets only one
 * apply it.
 */
final class QueueLock {
  /** How long a queue that another consumer should get waits for a running handler. */
  private static final Duration HANDLER_WAIT = Duration.ofSeconds(20);

  private final BrokerQueue queue;
  private final QueueReader reader;
  private final PendingOffsets offsets;
  private final LongSupplier nanoTime;
  private final long validNanos;
  private final Future<?> reading;
  private volatile long renewedAt;
  private volatile OptionalLong revokedAt = OptionalLong.empty();

  /**
   * Starts to read a queue.
   *
   * @param readers creates the reader, given whether the lock is valid
   * @param requestedAt when the lock was requested
   */
  QueueLock(
      BrokerQueue queue,
      Function<BooleanSupplier, QueueReader> readers,
      PendingOffsets offsets,
      Duration lockTime,
      LongSupplier nanoTime,
      long requestedAt) {
    this.queue = queue;
    this.offsets = offsets;
    this.nanoTime = nanoTime;
    this.validNanos = lockTime.toNanos() / 2;
    this.renewedAt = requestedAt;
    this.reader = readers.apply(this::isValid);
    this.reading = reader.start();
  }

  /** Returns whether messages of the queue may start. */
  boolean isValid() {
    return revokedAt.isEmpty() && nanoTime.getAsLong() - renewedAt < validNanos;
  }

  /** Extends the lock. After it has expired, another consumer may have moved the offset. */
  void renewed(long requestedAt) {
    if (isValid()) {
      renewedAt = requestedAt;
    }
  }

  boolean isCaughtUp() {
    return isValid() && reader.isCaughtUp();
  }

  /** Lets the current shipment finish, and starts no further one. */
  void stopReading() {
    reader.stop();
  }

  /** Lets only the running handlers finish, because the queue goes to another consumer. */
  synchronized void revoke() {
    if (revokedAt.isEmpty()) {
      revokedAt = OptionalLong.of(nanoTime.getAsLong());
    }
    reader.stop();
  }

  boolean isRevoked() {
    return revokedAt.isPresent();
  }

  boolean isReading() {
    return !reading.isDone();
  }

  /** Returns whether a revoked lock has waited for its last messages and their offset. */
  boolean mayUnlock() {
    return isRevoked()
        && (!(isReading() || offsets.contains(queue))
            || nanoTime.getAsLong() - revokedAt.getAsLong() > HANDLER_WAIT.toNanos());
  }

  /**
   * Ends the period. No offset is stored afterwards, since it could undo another consumer's
   * progress.
   */
  void end() {
    revoke();
    queue.release();
  }
}
