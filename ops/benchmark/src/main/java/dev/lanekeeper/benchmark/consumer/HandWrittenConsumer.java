package dev.lanekeeper.benchmark.consumer;

import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Typical consumers that use only the RocketMQ client. Stateless. */
final class HandWrittenConsumer {
  /**
   * The request timeout of all consumers, including Lanekeeper. It must exceed the time needed to
   * send a backlog, because the consumer processes are suspended during that time.
   */
  static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

  private static final Logger log = LoggerFactory.getLogger(HandWrittenConsumer.class);

  private HandWrittenConsumer() {}

  /** Processes one message. */
  interface Handler {
    void handle(MessageView message) throws Exception;
  }

  /** Starts a push consumer that lives as long as the process. */
  static void listen(ConsumerSettings settings, Handler handler) throws ClientException {
    ClientServiceProvider.loadService()
        .newPushConsumerBuilder()
        .setClientConfiguration(client(settings))
        .setConsumerGroup(settings.topic())
        .setSubscriptionExpressions(Map.of(settings.topic(), FilterExpression.SUB_ALL))
        .setConsumptionThreadCount(settings.concurrency())
        .setEnableFifoConsumeAccelerator(true)
        .setMessageListener(message -> consume(message, handler))
        .build();
  }

  private static ConsumeResult consume(MessageView message, Handler handler) {
    try {
      handler.handle(message);
      return ConsumeResult.SUCCESS;
    } catch (Exception failure) {
      log.warn("{} failed", message.getMessageId(), failure);
      return ConsumeResult.FAILURE;
    }
  }

  /**
   * Receives up to 16 messages, handles one after the other and acknowledges each, in an endless
   * loop. The loop and its parameters are those of SimpleConsumerExample in
   * apache/rocketmq-clients.
   */
  static void loop(ConsumerSettings settings, Handler handler) throws Exception {
    SimpleConsumer consumer =
        ClientServiceProvider.loadService()
            .newSimpleConsumerBuilder()
            .setClientConfiguration(client(settings))
            .setConsumerGroup(settings.topic())
            .setAwaitDuration(Duration.ofSeconds(30))
            .setSubscriptionExpressions(Map.of(settings.topic(), FilterExpression.SUB_ALL))
            .build();
    while (true) {
      for (MessageView message : consumer.receive(16, Duration.ofSeconds(15))) {
        handler.handle(message);
        consumer.ack(message);
      }
    }
  }

  private static ClientConfiguration client(ConsumerSettings settings) {
    return ClientConfiguration.newBuilder()
        .setEndpoints(settings.endpoints())
        .enableSsl(false)
        .setRequestTimeout(REQUEST_TIMEOUT)
        .build();
  }
}
