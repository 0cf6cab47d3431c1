package dev.lanekeeper.core.admin;

/**
 * A consumer group as the RocketMQ proxy describes it to its clients. Immutable.
 *
 * @param orderly whether messages of a queue are delivered in order
 * @param retryMaxTimes the number of redeliveries before the proxy dead-letters a message
 */
public record GroupSettings(boolean orderly, int retryMaxTimes) {}
