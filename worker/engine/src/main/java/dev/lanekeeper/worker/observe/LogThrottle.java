package dev.lanekeeper.worker.observe;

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

  /** Counts occurrences. Returns their number since the last line, if the next line is due. */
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
}
