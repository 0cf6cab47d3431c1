package dev.lanekeeper.benchmark.consumer;

import org.apache.rocketmq.client.consumer.DefaultMQPushConsumer;
import org.apache.rocketmq.client.consumer.listener.ConsumeOrderlyStatus;
import org.apache.rocketmq.client.consumer.listener.MessageListenerOrderly;
import org.apache.rocketmq.client.exception.MQClientException;
import org.apache.rocketmq.common.consumer.ConsumeFromWhere;
import org.apache.rocketmq.common.message.MessageConst;
import org.apache.rocketmq.common.message.MessageExt;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The classic client's ordered listener, as rocketmq-spring runs it for {@code ORDERLY}. */
public final class OrderedListener {

  private static final Logger log = LoggerFactory.getLogger(OrderedListener.class);

  private OrderedListener() {}

  /** Processes one message. */
  public interface Handler {
    void handle(MessageExt message) throws Exception;
  }

  /** Starts a consumer that lives as long as the process. */
  public static void start(
      String nameServer, String topic, String group, int threads, Handler handler)
      throws MQClientException {
    DefaultMQPushConsumer consumer = new DefaultMQPushConsumer(group);
    consumer.setNamesrvAddr(nameServer);
    consumer.setMqClientApiTimeout(30_000); // The first request is slow on a busy machine.
    consumer.setConsumeFromWhere(ConsumeFromWhere.CONSUME_FROM_FIRST_OFFSET);
    consumer.setConsumeThreadMin(threads);
    consumer.setConsumeThreadMax(threads);
    consumer.subscribe(topic, "*");
    MessageListenerOrderly listener = (messages, _) -> consume(messages.getFirst(), handler);
    consumer.registerMessageListener(listener);
    consumer.start();
  }

  public static String groupOf(MessageExt message) {
    return message.getProperty(MessageConst.PROPERTY_SHARDING_KEY);
  }

  private static ConsumeOrderlyStatus consume(MessageExt message, Handler handler) {
    try {
      handler.handle(message);
      return ConsumeOrderlyStatus.SUCCESS;
    } catch (Exception failure) {
      log.warn("{} failed", message.getMsgId(), failure);
      return ConsumeOrderlyStatus.SUSPEND_CURRENT_QUEUE_A_MOMENT;
    }
  }
}
