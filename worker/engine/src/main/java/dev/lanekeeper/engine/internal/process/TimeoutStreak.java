package dev.lanekeeper.engine.internal.process;

/**
 * Counts the consecutive timeouts and lost connections of one message. A single timeout can result
 * from a slow database or a frozen process, and does not count as a failed attempt. Once a
 * threshold is reached, each timeout does count, so that a handler that is always too slow fails
 * like one that throws. Not thread-safe.
 */
final class TimeoutStreak {
  /** The threshold if other messages are settled (their results committed) between the timeouts. */
  static final int THRESHOLD = 3;

  /**
   * The threshold if no other message is settled, perhaps because this one blocks the queue. With
   * the default statement timeout, it is reached after five minutes.
   */
  static final int THRESHOLD_WITHOUT_PROGRESS = 10;

  private int consecutiveTimeouts;
  private long settledAtFirstTimeout;

  /**
   * Counts a timeout, and returns whether the threshold is reached.
   *
   * @param settledSoFar how many messages this process has settled
   */
  boolean recordTimeout(long settledSoFar) {
    if (consecutiveTimeouts == 0) {
      settledAtFirstTimeout = settledSoFar;
    }
    consecutiveTimeouts++;
    return consecutiveTimeouts >= THRESHOLD_WITHOUT_PROGRESS
        || (consecutiveTimeouts >= THRESHOLD && settledSoFar > settledAtFirstTimeout);
  }

  /** Restarts the count after another kind of failure. */
  void reset() {
    consecutiveTimeouts = 0;
  }
}
