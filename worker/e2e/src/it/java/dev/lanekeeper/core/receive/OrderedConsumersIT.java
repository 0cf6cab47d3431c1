package dev.lanekeeper.core.receive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import apache.rocketmq.v2.Settings;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.WireSender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.exception.InternalErrorException;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.apache.rocketmq.client.java.impl.consumer.OrderedPushConsumer;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.apache.rocketmq.client.java.route.Endpoints;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The settings that both consumers send to the proxy. */
@ExtendWith(BrokerExtension.class)
@Tag("proxy")
class OrderedConsumersIT {
  private static final String NAME = "ordered-consumers";
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Duration LEASE = Duration.ofMinutes(5);

  @Test
  void bothConsumersRequestOrderedDeliveryAndManyAttempts(TestBroker broker) {
    broker.createTopic(NAME, 3);
    broker.createGroup(NAME, false);
    ClientConfiguration client = WireSender.configuration(broker);
    Duration poll = ReceiveSettings.LONG_POLL;

    try (OrderedSimpleConsumer simple =
            OrderedSimpleConsumer.start(
                client,
                NAME,
                NAME,
                FilterExpression.SUB_ALL,
                poll,
                ReceiveLinger.Intervals.DEFAULT,
                ReceiveBudget.unlimited());
        OrderedPushConsumer push =
            new OrderedPushConsumer(
                client,
                NAME,
                NAME,
                FilterExpression.SUB_ALL,
                poll,
                LEASE,
                OptionalInt.empty(),
                ReceiveLinger.Intervals.DEFAULT,
                ReceiveBudget.unlimited(),
                new CountingListener())) {
      push.connect();
      assertThat(simple.queueCount()).isEqualTo(3);
      for (ClientImpl consumer : List.<ClientImpl>of(simple, push)) {
        Settings sent = consumer.settingsCommand().getSettings();
        assertThat(sent.getSubscription().getFifo()).isTrue();
        assertThat(sent.getBackoffPolicy().getMaxAttempts()).isGreaterThan(10_000);
      }
    }
  }

  @Test
  void simpleConsumerRecoversAfterTheProxyHasForgottenIt(TestBroker broker) throws Exception {
    String name = "forgotten-simple";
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
      // The client sends its settings once more shortly after the start.
      assertThat(consumer.receive(1, TIMEOUT)).isEmpty();
      unregister(consumer, broker);
      assertThatThrownBy(() -> consumer.receive(1, TIMEOUT))
          .isInstanceOf(InternalErrorException.class);
      sender.send("A", "1");

      await()
          .atMost(TIMEOUT)
          .ignoreException(InternalErrorException.class)
          .until(() -> !consumer.receive(1, TIMEOUT).isEmpty());
    }
  }

  @Test
  void pushConsumerRecoversAfterTheProxyHasForgottenIt(TestBroker broker) throws Exception {
    String name = "forgotten-push";
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    CountingListener listener = new CountingListener();
    try (WireSender sender = new WireSender(broker, name);
        OrderedPushConsumer consumer =
            new OrderedPushConsumer(
                WireSender.configuration(broker),
                name,
                name,
                FilterExpression.SUB_ALL,
                ReceiveSettings.LONG_POLL,
                LEASE,
                OptionalInt.empty(),
                ReceiveLinger.Intervals.DEFAULT,
                ReceiveBudget.unlimited(),
                listener)) {
      consumer.connect();
      await().atMost(TIMEOUT).until(() -> listener.shipments.get() > 0);
      unregister(consumer, broker);
      await().atMost(TIMEOUT).until(() -> listener.failures.get() > 0);
      sender.send("A", "1");

      await().atMost(TIMEOUT).until(() -> !listener.messages.isEmpty());
    }
  }

  @Test
  void pushConsumerCanReturnAMessageAfterTheProxyHasAnsweredWithAFailure(TestBroker broker)
      throws Exception {
    String name = "failed-return";
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    CountingListener listener = new CountingListener();
    try (WireSender sender = new WireSender(broker, name);
        OrderedPushConsumer consumer =
            new OrderedPushConsumer(
                WireSender.configuration(broker),
                name,
                name,
                FilterExpression.SUB_ALL,
                ReceiveSettings.LONG_POLL,
                LEASE,
                OptionalInt.empty(),
                ReceiveLinger.Intervals.DEFAULT,
                ReceiveBudget.unlimited(),
                listener)) {
      consumer.connect();
      sender.send("A", "1");
      await().atMost(TIMEOUT).until(() -> !listener.messages.isEmpty());
      MessageView message = listener.messages.get(0);
      assertThat(consumer.changeInvisibleTime(message, Duration.ofDays(1))).failsWithin(TIMEOUT);

      assertThat(consumer.changeInvisibleTime(message, Duration.ofMillis(10)))
          .succeedsWithin(TIMEOUT);

      await().atMost(TIMEOUT).until(() -> listener.messages.size() == 2);
    }
  }

  /** Makes the proxy drop a client's settings, as it does after missed heartbeats. */
  private static void unregister(ClientImpl client, TestBroker broker) throws Exception {
    client
        .getClientManager()
        .notifyClientTermination(
            new Endpoints(broker.endpoints()), client.wrapNotifyClientTerminationRequest(), TIMEOUT)
        .get();
  }

  private static final class CountingListener implements PushClient.Listener, PushClient.Call {
    final AtomicInteger shipments = new AtomicInteger();
    final List<MessageView> messages = new CopyOnWriteArrayList<>();
    final AtomicInteger failures = new AtomicInteger();

    @Override
    public Optional<PushClient.Call> startReceive(Object queue) {
      return Optional.of(this);
    }

    @Override
    public int size() {
      return Mode.PUSH.maxReceiveSize();
    }

    @Override
    public void failed(Throwable cause) {
      failures.incrementAndGet();
    }

    @Override
    public CompletableFuture<Void> received(List<MessageView> shipment) {
      shipments.incrementAndGet();
      messages.addAll(shipment);
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void awaitAnswers() {}
  }
}
