package dev.lanekeeper.core.settings;

import java.time.Duration;

/**
 * A worker's shutdown timeout, split into its two phases. Immutable.
 *
 * @param work the time for messages in progress and open receive calls to finish
 * @param disconnectTimeout the time for returning interrupted messages to the broker, disconnecting
 *     and closing the database
 */
public record DrainTime(Duration work, Duration disconnectTimeout) {
  private static final Duration MAX_DISCONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Reserves a fifth of the total, but at most 5 s, for disconnecting. */
  static DrainTime of(Duration total) {
    Duration fifth = total.dividedBy(5);
    Duration disconnectTimeout =
        fifth.compareTo(MAX_DISCONNECT_TIMEOUT) < 0 ? fifth : MAX_DISCONNECT_TIMEOUT;
    return new DrainTime(total.minus(disconnectTimeout), disconnectTimeout);
  }

  /**
   * Returns the shortest total timeout, in whole seconds, whose first phase lasts at least {@code
   * work}.
   */
  static Duration minimumTotal(Duration work) {
    Duration fourth = work.dividedBy(4);
    Duration disconnectTimeout =
        fourth.compareTo(MAX_DISCONNECT_TIMEOUT) < 0 ? fourth : MAX_DISCONNECT_TIMEOUT;
    return Duration.ofSeconds(work.plus(disconnectTimeout).plusMillis(999).toSeconds());
  }

  public Duration total() {
    return work.plus(disconnectTimeout);
  }
}
