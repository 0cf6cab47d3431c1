package dev.lanekeeper.benchmark.consumer;

import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The FIFO listener of the RocketMQ 5 client. Its accelerator runs groups side by side. */
public final class FifoListener {
  private static final Logger log = LoggerFactory.getLogger(FifoListener.class);

  private FifoListener() {}

  /** Processes one message. */
  public interface Handler {
    void handle(MessageView message) throws Exception;
  }

  /** Starts a consumer that lives as long as the process. */
  public static void start(
      String endpoints, String topic, String group, int threads, Handler handler)
      throws ClientException {
    ClientServiceProvider.loadService()
        .newPushConsumerBuilder()
        .setClientConfiguration(
            ClientConfiguration.newBuilder()
                .setEndpoints(endpoints)
                .enableSsl(false)
                .setRequestTimeout(Duration.ofSeconds(30))
                .build())
        .setConsumerGroup(group)
        .setSubscriptionExpressions(Map.of(topic, FilterExpression.SUB_ALL))
        .setConsumptionThreadCount(threads)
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
}
