package dev.lanekeeper.common;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Detects that this process did not run for a while, as after SIGSTOP or a long garbage collection.
 * A program cannot count that time as idle, because it could not notice messages. Not thread-safe.
 */
public final class StallDetector {
  /** How often {@link #hasStalled} must be called. */
  public static final Duration CHECK_INTERVAL = Duration.ofMillis(100);

  private static final Duration MAX_GAP = Duration.ofMillis(500);

  private final LongSupplier nanoTime;
  private long lastCheck;

  public StallDetector(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastCheck = nanoTime.getAsLong();
  }

  /** Returns whether the process has stalled since the previous call. */
  public boolean hasStalled() {
    long previous = lastCheck;
    lastCheck = nanoTime.getAsLong();
    return lastCheck - previous > MAX_GAP.toNanos();
  }
}
