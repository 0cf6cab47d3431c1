package dev.lanekeeper.core.schedule;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A time limit that several steps share. Immutable.
 *
 * @param at the deadline, as a value of the clock
 * @param nanoTime a monotonic clock
 */
public record Deadline(long at, LongSupplier nanoTime) {

  public static Deadline after(Duration time, LongSupplier nanoTime) {
    return new Deadline(nanoTime.getAsLong() + time.toNanos(), nanoTime);
  }

  public Duration remaining() {
    return remainingMinus(Duration.ZERO);
  }

  /** Returns the remaining time minus a reserve for later steps, but at least zero. */
  public Duration remainingMinus(Duration reserve) {
    Duration left = Duration.ofNanos(at - nanoTime.getAsLong()).minus(reserve);
    return left.isNegative() ? Duration.ZERO : left;
  }
}
