package dev.lanekeeper.engine.internal.restore;

import java.time.Instant;

/**
 * Identifies a stored message of a queue. Its offset alone does not, because a broker that has lost
 * messages uses their offsets again. Replicas have the same values as their master. Immutable.
 *
 * @param logOffset the message's position in the broker's commit log
 * @param storedAt when the broker stored it, by the broker's clock
 */
public record Bookmark(long queueOffset, long logOffset, Instant storedAt) {}
