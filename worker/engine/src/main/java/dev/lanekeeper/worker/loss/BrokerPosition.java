package dev.lanekeeper.worker.loss;

import java.time.Instant;

/**
 * The first unacknowledged offset of a queue, as the broker has reported it. Immutable.
 *
 * @param sentAt a time before the broker stored the message at this offset
 */
record BrokerPosition(long offset, Instant sentAt) {}
