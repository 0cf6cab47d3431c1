package dev.lanekeeper.common.broker;

import java.util.Optional;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

/**
 * The queue, offset and flags that are encoded in the receipt handle of a received message. The
 * client has no other reliable source for them: a {@code MessageView} reports the queue that the
 * receive call requested, but the broker may return messages from any of its queues. The format is
 * that of RocketMQ's {@code org.apache.rocketmq.common.consumer.ReceiptHandle}. Immutable.
 *
 * @param brokerName the broker that stores the message
 * @param queueId the queue on that broker
 * @param queueOffset the position in that queue, from 0
 * @param ordered whether the broker locked the queue for this delivery
 * @param fromRetryTopic whether queue and offset refer to the consumer group's retry topic
 */
public record ReceiptHandle(
    String brokerName, int queueId, long queueOffset, boolean ordered, boolean fromRetryTopic) {
  private static final int REVIVE_QUEUE_FIELD = 3;
  private static final int TOPIC_TYPE_FIELD = 4;
  private static final int BROKER_NAME_FIELD = 5;
  private static final int QUEUE_ID_FIELD = 6;
  private static final int QUEUE_OFFSET_FIELD = 7;

  private static final int ORDERED_REVIVE_QUEUE = 999;
  private static final int NORMAL_TOPIC = 0;

  /** Returns the handle of a received message, or empty if the server uses another format. */
  public static Optional<ReceiptHandle> of(MessageView view) {
    return view instanceof MessageViewImpl received
        ? parse(received.getReceiptHandle())
        : Optional.empty();
  }

  /** Parses the text of a handle. Returns empty if it has another format. */
  public static Optional<ReceiptHandle> parse(String text) {
    String[] fields = text.split(" ", -1);
    if (fields.length <= QUEUE_OFFSET_FIELD) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new ReceiptHandle(
              fields[BROKER_NAME_FIELD],
              Integer.parseInt(fields[QUEUE_ID_FIELD]),
              Long.parseLong(fields[QUEUE_OFFSET_FIELD]),
              Integer.parseInt(fields[REVIVE_QUEUE_FIELD]) == ORDERED_REVIVE_QUEUE,
              Integer.parseInt(fields[TOPIC_TYPE_FIELD]) != NORMAL_TOPIC));
    } catch (NumberFormatException otherFormat) {
      return Optional.empty();
    }
  }
}
