package dev.lanekeeper.core.process;

/**
 * Counts the consecutive timeouts and lost connections of one message. A single timeout can result
 * from a slow database or a frozen process, and does not count as a failed attempt. Once a
 * threshold is reached, each timeout does count, so that a handler that is always too slow fails
 * like one that throws. Immutable.
 *
 * @param settledAtFirst how many messages this process had settled at the first timeout
 */
record TimeoutStreak(int length, long settledAtFirst) {

  static final TimeoutStreak NONE = new TimeoutStreak(0, 0);

  /** The threshold if other messages are settled (their results committed) between the timeouts. */
  static final int THRESHOLD = 3;

  /**
   * The threshold if no other message is settled, perhaps because this one blocks the queue. With
   * the default statement timeout, it is reached after five minutes.
   */
  static final int THRESHOLD_WITHOUT_PROGRESS = 10;

  /** Adds a timeout, given how many messages this process has settled. */
  TimeoutStreak next(long settled) {
    return new TimeoutStreak(length + 1, length == 0 ? settled : settledAtFirst);
  }

  boolean hasReachedThreshold(long settled) {
    return length >= THRESHOLD_WITHOUT_PROGRESS
        || (length >= THRESHOLD && settled > settledAtFirst);
  }
}
