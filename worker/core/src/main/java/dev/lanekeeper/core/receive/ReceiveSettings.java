package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ReceiveLinger;
import java.time.Duration;
import java.util.OptionalInt;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * The settings for receiving messages. Immutable.
 *
 * @param topic a FIFO or NORMAL topic
 * @param consumerGroup the consumer group, which must be configured for ordered delivery
 * @param filter the tags that the broker delivers
 * @param loops the number of receive loops in simple mode
 * @param receiveSize how many messages to receive at once; empty for the mode's default
 * @param invisibleTime how long the broker reserves a queue in this mode, unless the worker renews
 *     that
 * @param linger how long messages gather before a receive call in simple and push mode
 * @param maxBodyBytes the size above which a body is not decompressed
 */
public record ReceiveSettings(
    String topic,
    String consumerGroup,
    FilterExpression filter,
    int loops,
    OptionalInt receiveSize,
    Duration invisibleTime,
    ReceiveLinger.Intervals linger,
    long maxBodyBytes) {

  /**
   * How long the RocketMQ proxy keeps a receive call open while there are no messages. This is the
   * shortest time that a proxy allows (ops/rocketmq.md, "Long polls").
   */
  public static final Duration LONG_POLL = Duration.ofSeconds(5);
}
