package dev.lanekeeper.worker.receive;

import java.time.Duration;
import java.util.OptionalInt;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * What shapes receiving. Immutable.
 *
 * @param topic a FIFO or NORMAL topic
 * @param consumerGroup the consumer group, which has to be orderly
 * @param filter the tags that the broker delivers
 * @param loops receive loops of simple mode; more than the topic has queues only wait
 * @param batch messages for one receive of simple mode, 1 to 32; empty for as many as are settled
 *     soon
 * @param invisibleTime for how long the broker keeps a received message for us, 10 s to 12 h
 * @param watchdog after how long without a receive that returned push mode does not receive any
 *     more
 * @param threads consumption threads of push mode: messages in hand at most
 */
public record ReceiveSettings(
    String topic,
    String consumerGroup,
    FilterExpression filter,
    int loops,
    OptionalInt batch,
    Duration invisibleTime,
    Duration watchdog,
    int threads) {}
