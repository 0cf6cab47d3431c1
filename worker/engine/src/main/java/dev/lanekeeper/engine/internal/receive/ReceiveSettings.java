package dev.lanekeeper.engine.internal.receive;

import java.time.Duration;
import java.util.OptionalInt;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * The settings for receiving messages, either with a SimpleConsumer (simple mode) or with a
 * PushConsumer (push mode). Immutable.
 *
 * @param topic a FIFO or NORMAL topic
 * @param consumerGroup the consumer group, which must be configured for ordered delivery
 * @param filter the tags that the broker delivers
 * @param loops the number of receive loops in simple mode
 * @param batch the batch size in simple mode, from 1 to 32; empty for an adaptive size
 * @param invisibleTime how long a received message stays invisible to other consumers, from 10 s to
 *     12 h
 * @param watchdog the time without a completed receive call after which a receiver in push mode is
 *     considered disconnected
 */
public record ReceiveSettings(
    String topic,
    String consumerGroup,
    FilterExpression filter,
    int loops,
    OptionalInt batch,
    Duration invisibleTime,
    Duration watchdog) {}
