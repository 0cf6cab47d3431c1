package dev.lanekeeper.worker.receive;

import static org.assertj.core.api.Assertions.assertThat;

import apache.rocketmq.v2.Settings;
import dev.lanekeeper.worker.testing.BrokerExtension;
import dev.lanekeeper.worker.testing.TestBroker;
import dev.lanekeeper.worker.testing.WireSender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.impl.consumer.OrderedPushConsumer;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The settings that a proxy falls back on while it cannot read the consumer group. */
@ExtendWith(BrokerExtension.class)
class OrderedConsumersIT {
  private static final String NAME = "ordered-consumers";

  @Test
  void bothConsumersRequestOrderedDeliveryAndManyAttempts(TestBroker broker) {
    broker.createTopic(NAME, 1);
    broker.createGroup(NAME, false);
    ClientConfiguration client = WireSender.configuration(broker);
    Duration poll = SimpleReceiver.LONG_POLL;

    try (OrderedSimpleConsumer simple =
            OrderedSimpleConsumer.start(client, NAME, NAME, FilterExpression.SUB_ALL, poll);
        OrderedPushConsumer push =
            new OrderedPushConsumer(
                client,
                NAME,
                NAME,
                FilterExpression.SUB_ALL,
                Optional.of(poll),
                new IgnoringListener())) {
      push.connect();
      for (ClientImpl consumer : List.<ClientImpl>of(simple, push)) {
        Settings sent = consumer.settingsCommand().getSettings();
        assertThat(sent.getSubscription().getFifo()).isTrue();
        assertThat(sent.getBackoffPolicy().getMaxAttempts()).isGreaterThan(10_000);
      }
    }
  }

  private static final class IgnoringListener implements OrderedPushConsumer.Listener {

    @Override
    public void receiveStarted() {}

    @Override
    public void receiveFailed(Throwable cause) {}

    @Override
    public CompletableFuture<Void> received(List<MessageView> batch) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void awaitAnswers() {}
  }
}
