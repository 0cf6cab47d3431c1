package dev.lanekeeper.outbox;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Measures how long the relay, which sends outbox rows to RocketMQ, has had nothing to send. Not
 * thread-safe.
 */
final class IdleTimer {
  private final Optional<Duration> limit;
  private final LongSupplier nanoTime;
  private long startNanos;

  /**
   * @param limit the idle time after which the timer expires; empty for never
   * @param nanoTime a monotonic clock
   */
  IdleTimer(Optional<Duration> limit, LongSupplier nanoTime) {
    this.limit = limit;
    this.nanoTime = nanoTime;
    this.startNanos = nanoTime.getAsLong();
  }

  /** Restarts the timer, after sending or after a period in which the outbox could not be read. */
  void restart() {
    startNanos = nanoTime.getAsLong();
  }

  boolean hasExpired() {
    return limit.isPresent() && nanoTime.getAsLong() - startNanos > limit.get().toNanos();
  }
}
