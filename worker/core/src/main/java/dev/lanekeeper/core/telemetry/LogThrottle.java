package dev.lanekeeper.core.telemetry;

import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** Limits a recurring log line to one a minute, and counts its occurrences. Thread-safe. */
final class LogThrottle {
  private static final Duration INTERVAL = Duration.ofMinutes(1);

  private final LongSupplier nanoTime;
  private long nextLine;
  private long unreported;

  LogThrottle(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.nextLine = nanoTime.getAsLong();
  }

  /**
   * Counts occurrences. If a line should be logged now, returns the number of occurrences since the
   * last logged line; otherwise returns empty.
   */
  synchronized OptionalLong record(int occurrences) {
    unreported += occurrences;
    long now = nanoTime.getAsLong();
    if (now - nextLine < 0) {
      return OptionalLong.empty();
    }
    nextLine = now + INTERVAL.toNanos();
    long count = unreported;
    unreported = 0;
    return OptionalLong.of(count);
  }

  /** Counts one occurrence, and returns whether a line should be logged now. */
  boolean isDue() {
    return record(1).isPresent();
  }
}
