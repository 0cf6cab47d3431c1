package dev.lanekeeper.core.lane;

import dev.lanekeeper.common.output.DurationText;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Measures the handler calls of one turn, and refuses further ones when a shared transaction has
 * used up its time. The transaction then rolls back, because the inbox rows of all its messages are
 * already written. Not thread-safe.
 */
final class HandlerClock {
  /**
   * The time for the calls of a shared transaction. Its longest call does not count: one slow
   * message would take as long again.
   */
  static final Duration MAX_SHARED_TIME = Duration.ofSeconds(3);

  /** The time for all calls if the worker stops or pauses. */
  private static final Duration MAX_HALTED_TIME = Duration.ofMillis(500);

  private final LongSupplier nanoTime;
  private @Nullable BooleanSupplier isHalted;
  private long totalNanos;
  private long longestNanos;
  private int calls;
  private boolean hasRunOut;

  /** What a turn has used. */
  record Usage(int calls, Duration time, boolean hasRunOut) {
    static final Usage NONE = new Usage(0, Duration.ZERO, false);
  }

  HandlerClock(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Applies the limits of a shared transaction from now on. */
  void limit(BooleanSupplier isHalted) {
    this.isHalted = isHalted;
  }

  <T> T time(Callable<T> code) throws Exception {
    if (isHalted != null) {
      requireTimeLeft(isHalted.getAsBoolean());
    }
    long start = nanoTime.getAsLong();
    try {
      return code.call();
    } finally {
      long nanos = nanoTime.getAsLong() - start;
      calls++;
      totalNanos += nanos;
      longestNanos = Math.max(longestNanos, nanos);
    }
  }

  private void requireTimeLeft(boolean isStopping) throws TimeoutException {
    if (isStopping && totalNanos > MAX_HALTED_TIME.toNanos()) {
      throw new TimeoutException("the worker stops or pauses");
    }
    if (totalNanos - longestNanos > MAX_SHARED_TIME.toNanos()) {
      hasRunOut = true;
      throw new TimeoutException(
          "their handlers need more than " + DurationText.of(MAX_SHARED_TIME));
    }
  }

  Usage usage() {
    return new Usage(calls, Duration.ofNanos(totalNanos), hasRunOut);
  }
}
