package dev.lanekeeper.core.restore;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The first unacknowledged offset of a queue, as the broker has reported it. Immutable.
 *
 * @param sentAt when the message at this offset was sent, usually by its producer's clock
 */
record BrokerPosition(long offset, Instant sentAt) {

  /** Returns a position whose message the broker has not returned. It may be of any age. */
  static BrokerPosition withoutTime(long offset) {
    return new BrokerPosition(offset, Instant.EPOCH);
  }

  boolean hasTime() {
    return !sentAt.equals(Instant.EPOCH);
  }

  /**
   * Returns an estimate of a time before the broker stored the message. A send time in the future
   * shows that the producer's clock is ahead. It is ahead by even more if the message has waited,
   * so the visible lead is subtracted twice.
   */
  Instant storedAfter(Instant now) {
    return sentAt.isAfter(now)
        ? now.minus(Duration.between(now, sentAt)).truncatedTo(ChronoUnit.MILLIS)
        : sentAt;
  }
}
