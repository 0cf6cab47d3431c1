package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.api.BrokerMessage;
import dev.lanekeeper.api.Message;
import java.util.HashMap;
import org.apache.rocketmq.common.message.MessageAccessor;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;

/** Rebuilds the messages of RocketMQ's classic client, which is optional. Stateless. */
final class ClassicMessages {

  /** The names of the supported classes. Using a constant does not load this class. */
  static final String TYPE_PATTERN = "org\\.apache\\.rocketmq\\.common\\.message\\.Message(Ext)?";

  private ClassicMessages() {}

  /** Returns a {@link MessageExt}, which is the same for a delivered and for a stored message. */
  static Object of(Message message) {
    BrokerMessage original = message.original().orElseThrow();
    MessageExt classic = new MessageExt();
    MessageAccessor.setProperties(classic, new HashMap<>(original.properties()));
    MessageAccessor.putProperty(
        classic, MessageConst.PROPERTY_UNIQ_CLIENT_MESSAGE_ID_KEYIDX, message.messageId());
    classic.setMsgId(message.messageId());
    classic.setTopic(message.topic());
    classic.setBody(original.body().clone());
    original.tag().ifPresent(classic::setTags);
    if (!original.keys().isEmpty()) {
      classic.setKeys(original.keys());
    }
    classic.setBornTimestamp(original.bornAt().toEpochMilli());
    classic.setStoreTimestamp(classic.getBornTimestamp());
    classic.setReconsumeTimes(message.attempt() - 1);
    classic.setQueueOffset(original.queueOffset().orElse(-1));
    original
        .queue()
        .ifPresent(queue -> {
          int slash = queue.lastIndexOf('/');
          classic.setBrokerName(queue.substring(0, slash));
          classic.setQueueId(Integer.parseInt(queue.substring(slash + 1)));
        });
    return classic;
  }
}
