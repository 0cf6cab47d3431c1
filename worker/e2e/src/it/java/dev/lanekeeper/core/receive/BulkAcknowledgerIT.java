package dev.lanekeeper.core.receive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.WireSender;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how the broker handles one request that acknowledges several messages. */
@ExtendWith(BrokerExtension.class)
@Tag("proxy")
class BulkAcknowledgerIT {
  private static final String NAME = "bulk-acknowledge";

  private final ClientServiceProvider client = ClientServiceProvider.loadService();

  @Test
  void eachMessageHasItsOwnResult(TestBroker broker) throws Exception {
    broker.createTopic(NAME, 1);
    broker.createGroup(NAME, true);
    ClientConfiguration configuration = WireSender.configuration(broker);
    send(configuration, "1", "2", "3", "4");
    try (SimpleConsumer consumer = consumer(configuration)) {
      BulkAcknowledger bulkAcknowledger =
          new BulkAcknowledger((ClientImpl) consumer, consumer.getConsumerGroup());

      List<MessageView> first = receive(consumer, 3);
      bulkAcknowledger
          .send(first)
          .forEach(answer -> assertThat(answer).succeedsWithin(20, SECONDS));

      // If an acknowledgement had been lost, the queue would block or redeliver that message.
      send(configuration, "5");
      List<MessageView> second = receive(consumer, 2);
      assertThat(second).flatExtracting(MessageView::getKeys).containsExactly("4", "5");
      String handle = ((MessageViewImpl) second.get(1)).getReceiptHandle();
      ((MessageViewImpl) second.get(1)).setReceiptHandle("");
      List<CompletableFuture<Void>> answers = bulkAcknowledger.send(second);
      assertThat(answers.get(0)).succeedsWithin(20, SECONDS);
      assertThatThrownBy(() -> answers.get(1).get(20, SECONDS))
          .hasCauseInstanceOf(ClientException.class);

      ((MessageViewImpl) second.get(1)).setReceiptHandle(handle);
      consumer.ack(second.get(1));
    }
  }

  @Test
  void copiesWithTheSameIdAreAcknowledged(TestBroker broker) throws Exception {
    String name = "same-id";
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    try (WireSender sender = new WireSender(broker, name);
        OrderedSimpleConsumer consumer =
            OrderedSimpleConsumer.start(
                WireSender.configuration(broker),
                name,
                name,
                FilterExpression.SUB_ALL,
                ReceiveSettings.LONG_POLL,
                ReceiveLinger.Intervals.DEFAULT,
                ReceiveBudget.unlimited())) {
      for (String id : List.of("resent", "resent", "next")) {
        sender.send("A", id);
      }

      assertThat(
              new BulkAcknowledger(consumer, consumer.getConsumerGroup())
                  .send(receive(consumer, 2)))
          .allSatisfy(result -> assertThat(result).succeedsWithin(20, SECONDS));
      assertThat(receive(consumer, 1).get(0).getMessageId()).hasToString("next");
    }
  }

  private SimpleConsumer consumer(ClientConfiguration configuration) throws ClientException {
    return client
        .newSimpleConsumerBuilder()
        .setClientConfiguration(configuration)
        .setConsumerGroup(NAME)
        .setAwaitDuration(Duration.ofSeconds(5))
        .setSubscriptionExpressions(Map.of(NAME, FilterExpression.SUB_ALL))
        .build();
  }

  private void send(ClientConfiguration configuration, String... keys) throws Exception {
    try (Producer producer =
        client.newProducerBuilder().setClientConfiguration(configuration).setTopics(NAME).build()) {
      for (String key : keys) {
        producer.send(
            client
                .newMessageBuilder()
                .setTopic(NAME)
                .setMessageGroup("A")
                .setKeys(key)
                .setBody(key.getBytes(UTF_8))
                .build());
      }
    }
  }

  private static List<MessageView> receive(SimpleConsumer consumer, int number) {
    return await()
        .atMost(Duration.ofSeconds(30))
        .until(
            () -> consumer.receive(number, Duration.ofMinutes(1)), views -> views.size() == number);
  }
}
