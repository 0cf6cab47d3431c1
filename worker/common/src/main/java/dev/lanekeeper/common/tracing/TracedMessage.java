package dev.lanekeeper.common.tracing;

import java.util.Map;
import java.util.Optional;

/**
 * The message attributes recorded in a span. Immutable.
 *
 * @param consumerGroup the receiving consumer group; empty when sending
 * @param messageId RocketMQ's ID, if already assigned
 * @param bodyBytes the length of the body
 */
public record TracedMessage(
    String topic,
    String messageGroup,
    Optional<String> consumerGroup,
    Optional<String> messageId,
    int bodyBytes,
    Map<String, String> properties) {}
