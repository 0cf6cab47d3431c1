package dev.lanekeeper.pull;

import dev.lanekeeper.common.broker.CompressedBodies;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.restore.Bookmark;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.java.message.MessageIdCodec;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.apache.rocketmq.common.sysflag.MessageSysFlag;

/**
 * Converts a message of the classic client to the {@link RawMessage} that the other modes make of
 * it. The rules are those of the proxy's {@code GrpcConverter} (5.5.0) and of the gRPC client.
 */
final class PulledMessages {

  private PulledMessages() {}

  /**
   * Converts a message whose body is still compressed.
   *
   * @param topic the topic's name without a namespace
   * @param maxBodyBytes a larger body stays compressed
   */
  static RawMessage raw(String topic, MessageExt message, long maxBodyBytes) {
    Map<String, String> properties = new HashMap<>();
    message
        .getProperties()
        .forEach((name, value) -> {
          if (!MessageConst.STRING_HASH_SET.contains(name)) {
            properties.put(name, value);
          }
        });
    byte[] body = message.getBody() == null ? new byte[0] : message.getBody();
    if (MessageSysFlag.check(message.getSysFlag(), MessageSysFlag.COMPRESSED_FLAG)) {
      Optional<String> mark = CompressedBodies.check(body, maxBodyBytes);
      if (mark.isPresent()) {
        properties.put(CompressedBodies.MARK, mark.get());
      } else {
        body = CompressedBodies.decompress(body);
      }
    }
    String group = properties.getOrDefault(MessageConst.PROPERTY_SHARDING_KEY, "");
    String keys = message.getKeys() == null ? "" : message.getKeys();
    return new RawMessage(
            topic,
            group.isEmpty()
                ? QueueGroup.name(message.getBrokerName(), message.getQueueId())
                : group,
            message.getTags(),
            withoutTrailingSpaces(keys),
            properties,
            body,
            MessageIdCodec.getInstance().decode(message.getMsgId()).toString(),
            message.getReconsumeTimes() + 1,
            Instant.ofEpochMilli(message.getBornTimestamp()))
        .withQueueOffset(
            Optional.of(
                QueueOffset.of(
                    message.getBrokerName(), message.getQueueId(), message.getQueueOffset())))
        .withStoredAt(Optional.of(Instant.ofEpochMilli(message.getStoreTimestamp())));
  }

  /** Converts leading messages until their bodies exceed {@code maxBytes} in all. */
  static List<RawMessage> leading(
      String topic, Collection<MessageExt> messages, long maxBytes, long maxBodyBytes) {
    List<RawMessage> part = new ArrayList<>();
    long free = maxBytes;
    for (Iterator<MessageExt> rest = messages.iterator(); rest.hasNext() && free >= 0; ) {
      RawMessage raw = raw(topic, rest.next(), maxBodyBytes);
      free -= raw.body().length;
      part.add(raw);
    }
    return part;
  }

  static Bookmark bookmark(MessageExt message) {
    return new Bookmark(
        message.getQueueOffset(), Instant.ofEpochMilli(message.getStoreTimestamp()));
  }

  /** Classic clients before 5.0 end a list of keys with a space. */
  private static String withoutTrailingSpaces(String keys) {
    int end = keys.length();
    while (end > 0 && keys.charAt(end - 1) == ' ') {
      end--;
    }
    return keys.substring(0, end);
  }
}
