package dev.lanekeeper.worker.cli;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * A time limit that several steps share. Immutable.
 *
 * @param at the deadline, as a value of the clock
 * @param nanoTime a monotonic clock
 */
record Deadline(long at, LongSupplier nanoTime) {

  static Deadline after(Duration time, LongSupplier nanoTime) {
    return new Deadline(nanoTime.getAsLong() + time.toNanos(), nanoTime);
  }

  /** Returns the remaining time minus a reserve for later steps, but at least zero. */
  Duration remainingMinus(Duration kept) {
    Duration left = Duration.ofNanos(at - nanoTime.getAsLong()).minus(kept);
    return left.isNegative() ? Duration.ZERO : left;
  }
}
