package dev.lanekeeper.core.process.failure;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;

/**
 * Limits the attempts for a message, and computes the delays between them. Uses capped exponential
 * backoff with 50 % jitter, so that groups that failed together do not retry together. Immutable
 * and thread-safe.
 */
public final class RetryPolicy {
  private static final double MULTIPLIER = 2;
  private static final double JITTER = 0.5;

  /** Prevents a busy loop if a handler requests a delay of zero. */
  private static final Duration MIN_DELAY = Duration.ofMillis(10);

  private final int maxAttempts;
  private final IntervalFunction intervals;
  private final Duration maxRequestedDelay;

  /**
   * Creates a policy.
   *
   * @param maxAttempts the maximum number of attempts per message, at least 1
   * @param initial the first delay, at least 1 ms
   * @param cap the maximum delay before jitter
   * @param maxRequestedDelay the maximum delay that a handler can request, at least 10 ms
   * @throws IllegalArgumentException if an argument is out of range
   */
  public RetryPolicy(int maxAttempts, Duration initial, Duration cap, Duration maxRequestedDelay) {
    if (maxAttempts < 1) {
      throw new IllegalArgumentException("at least 1 attempt is needed, not " + maxAttempts);
    }
    if (maxRequestedDelay.compareTo(MIN_DELAY) < 0) {
      throw new IllegalArgumentException(
          "the maximum requested delay must be at least "
              + MIN_DELAY
              + ", not "
              + maxRequestedDelay);
    }
    this.maxAttempts = maxAttempts;
    this.maxRequestedDelay = maxRequestedDelay;
    this.intervals =
        IntervalFunction.ofExponentialRandomBackoff(
            initial.toMillis(), MULTIPLIER, JITTER, cap.toMillis());
  }

  /** Returns whether a message has used all its attempts. */
  public boolean isExhaustedAfter(int attempts) {
    return attempts >= maxAttempts;
  }

  /** Returns the delay after the given number of consecutive failures (1 or more). */
  public Duration delayAfter(int failures) {
    return Duration.ofMillis(intervals.apply(failures));
  }

  /** Limits a delay that a handler requested to the allowed range, without adding jitter. */
  public Duration bounded(Duration requested) {
    if (requested.compareTo(maxRequestedDelay) > 0) {
      return maxRequestedDelay;
    }
    return requested.compareTo(MIN_DELAY) < 0 ? MIN_DELAY : requested;
  }
}
