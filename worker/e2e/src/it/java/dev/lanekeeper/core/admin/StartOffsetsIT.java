package dev.lanekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.config.StartFrom;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestNameServers;
import dev.lanekeeper.testing.WireSender;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientServiceProvider;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.junit.jupiter.api.Test;

/**
 * Uses a dedicated broker, since its setting would make new groups of other tests skip messages.
 */
class StartOffsetsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String TOPIC = "sent-before";

  @Test
  void newGroupSkipsOlderMessagesUnlessItsStartOffsetsAreStored() throws Exception {
    try (LocalTestBroker broker = LocalTestBroker.start()) {
      broker.startNewGroupsNearTheEnd();
      broker.createTopic(TOPIC, 1);
      try (Sender sender = new Sender(broker.endpoints(), TOPIC)) {
        for (int sequence = 1; sequence <= 3; sequence++) {
          sender.send("A", sequence, "test.v1", "{}");
        }
      }
      broker.createGroup("without", true);
      broker.createGroup("with", true);
      new StartOffsets(TestNameServers.at(broker.nameServer()), TOPIC, "with")
          .ensureStored(StartFrom.FIRST, () -> false);
      broker.createGroup("known", true);
      new StartOffsets(TestNameServers.at(broker.nameServer()), TOPIC, "known")
          .ensureStored(StartFrom.END, () -> true);

      assertThat(firstReceived(broker, "without")).as("RocketMQ's own start offset").isEqualTo("3");
      assertThat(firstReceived(broker, "with")).isEqualTo("1");
      assertThat(firstReceived(broker, "known")).as("a queue that was added later").isEqualTo("1");
    }
  }

  private static String firstReceived(LocalTestBroker broker, String group) throws Exception {
    try (SimpleConsumer consumer =
        ClientServiceProvider.loadService()
            .newSimpleConsumerBuilder()
            .setClientConfiguration(WireSender.configuration(broker))
            .setConsumerGroup(group)
            .setAwaitDuration(Duration.ofSeconds(5))
            .setSubscriptionExpressions(Map.of(TOPIC, FilterExpression.SUB_ALL))
            .build()) {
      return await()
          .atMost(TIMEOUT)
          .until(() -> consumer.receive(1, Duration.ofMinutes(1)), views -> !views.isEmpty())
          .get(0)
          .getProperties()
          .getOrDefault("sequence", "");
    }
  }
}
