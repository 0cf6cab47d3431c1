package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.CompressedBodies;
import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.broker.StoreTime;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.queue.QueueKey;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.message.MessageViewImpl;

/** Converts the RocketMQ client's {@link MessageView} to the engine's {@link RawMessage}. */
final class MessageViews {
  private MessageViews() {}

  static RawMessage raw(MessageView view) {
    ByteBuffer buffer = view.getBody();
    byte[] body = new byte[buffer.remaining()];
    buffer.get(body);
    return new RawMessage(
            view.getTopic(),
            view.getMessageGroup()
                .filter(group -> !group.isEmpty())
                .orElseGet(() -> queueGroup(view)),
            view.getTag().orElse(null),
            String.join(" ", view.getKeys()),
            properties(view),
            body,
            view.getMessageId().toString(),
            view.getDeliveryAttempt(),
            Instant.ofEpochMilli(view.getBornTimestamp()))
        .withQueueOffset(queueOffset(view))
        .withStoredAt(StoreTime.of(view));
  }

  /**
   * Returns the message's queue and offset, or empty if the broker did not deliver it in ordered
   * (FIFO) mode.
   */
  static Optional<QueueOffset> queueOffset(MessageView view) {
    return ReceiptHandle.of(view)
        .filter(handle -> handle.ordered() && !handle.fromRetryTopic())
        .map(QueueOffset::of);
  }

  /** Returns the message's queue, or empty if its receipt handle has an unknown format. */
  static Optional<QueueKey> queue(MessageView view) {
    return ReceiptHandle.of(view).map(QueueKey::of);
  }

  private static String queueGroup(MessageView view) {
    return ReceiptHandle.of(view)
        .map(handle -> QueueGroup.name(handle.brokerName(), handle.queueId()))
        .orElse(QueueGroup.UNKNOWN);
  }

  /**
   * Returns the message's properties, and adds {@link CompressedBodies#MARK} if the client found
   * the body corrupted. A SimpleConsumer delivers such messages without an error.
   */
  private static Map<String, String> properties(MessageView view) {
    Map<String, String> properties = new HashMap<>(view.getProperties());
    if (view instanceof MessageViewImpl impl && impl.isCorrupted()) {
      properties.put(CompressedBodies.MARK, CompressedBodies.DAMAGED);
    }
    return properties;
  }
}
