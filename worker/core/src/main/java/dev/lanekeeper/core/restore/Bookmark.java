package dev.lanekeeper.core.restore;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Identifies a stored message of a queue. Its offset alone does not, because a broker that has lost
 * messages uses their offsets again. Replicas have the same values as their master. Immutable.
 *
 * @param storedAt when the broker stored it, by the broker's clock
 */
public record Bookmark(long queueOffset, Instant storedAt) {
  /**
   * Returns whether the broker's message is the one that this bookmark identifies. With some
   * drivers, version 0.5.0 has saved only whole seconds.
   */
  public boolean identifies(Bookmark found) {
    return queueOffset == found.queueOffset
        && (storedAt.equals(found.storedAt)
            || storedAt.equals(found.storedAt.truncatedTo(ChronoUnit.SECONDS)));
  }
}
