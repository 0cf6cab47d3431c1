package dev.lanekeeper.worker.settings;

import java.time.Duration;

/**
 * The two parts of the time that a worker has to stop. Immutable.
 *
 * @param work the time for running messages and open receive calls
 * @param disconnectTimeout the time for returning interrupted messages, disconnecting and closing
 *     the database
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

  /** Returns the smallest total in whole seconds that leaves this time for work. */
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
