package dev.lanekeeper.worker.loss;

import java.time.Instant;

/**
 * The first unacknowledged offset of a queue, as the broker has reported it. Immutable.
 *
 * @param sentAt a time at or before which the message at this offset was not stored yet
 */
record BrokerPosition(long offset, Instant sentAt) {}
