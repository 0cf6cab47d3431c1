package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import apache.rocketmq.v2.FilterType;
import apache.rocketmq.v2.MessageQueue;
import apache.rocketmq.v2.QueryRouteRequest;
import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.ReceiveMessageResponse;
import apache.rocketmq.v2.Resource;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.DeadLetterWatch;
import dev.lanekeeper.core.admin.Offsets;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.engine.internal.simulation.BrokerContract;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestNameServers;
import dev.lanekeeper.testing.WireSender;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.ClientManager;
import org.apache.rocketmq.client.java.impl.consumer.OrderedPushConsumer;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.apache.rocketmq.client.java.message.MessageViewImpl;
import org.apache.rocketmq.client.java.route.Endpoints;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Futures;
import org.apache.rocketmq.shaded.com.google.protobuf.util.Durations;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** RocketMQ behaves as the simulation's broker does. */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class RealBrokerContractIT extends BrokerContract {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final String name = "contract-" + UUID.randomUUID();
  private final NameServers nameServers;
  @AutoClose private final Sender sender;
  @AutoClose private final OrderedSimpleConsumer consumer;
  private final ClientConfiguration configuration;
  private int sent;

  RealBrokerContractIT(TestBroker broker) throws ClientException {
    nameServers = TestNameServers.at(broker.nameServer());
    broker.createTopic(name, QUEUES);
    broker.createGroup(name, RETRIES);
    configuration = WireSender.configuration(broker);
    sender = new Sender(broker.endpoints(), name);
    consumer =
        OrderedSimpleConsumer.start(
            configuration,
            name,
            name,
            new FilterExpression("wanted"),
            ReceiveSettings.LONG_POLL,
            ReceiveLinger.Intervals.DEFAULT,
            ReceiveBudget.unlimited());
  }

  @Override
  protected void send(String key, String tag) {
    sender.sendPlain("A", key, tag, "{}");
    sent++;
    await().atMost(TIMEOUT).until(() -> storedMessages() == sent);
  }

  private long storedMessages() throws IOException {
    return new Brokers(nameServers, name)
        .request((_, _, connection) -> {
          long count = 0;
          for (int queue = 0; queue < QUEUES; queue++) {
            count += new Offsets(name, name).end(connection, queue);
          }
          return List.of(count);
        })
        .get(0);
  }

  @Override
  protected List<MessageView> receive(String attemptId, Duration lease) {
    Endpoints proxy = new Endpoints(configuration.getEndpoints());
    Resource resource = Resource.newBuilder().setName(name).build();
    ClientManager calls = consumer.getClientManager();
    QueryRouteRequest route =
        QueryRouteRequest.newBuilder().setTopic(resource).setEndpoints(proxy.toProtobuf()).build();
    MessageQueue queue =
        Futures.getUnchecked(calls.queryRoute(proxy, route, TIMEOUT)).getMessageQueues(0);
    ReceiveMessageRequest.Builder request =
        ReceiveMessageRequest.newBuilder()
            .setGroup(resource)
            .setMessageQueue(queue)
            .setBatchSize(1)
            .setAttemptId(attemptId)
            .setInvisibleDuration(Durations.fromNanos(lease.toNanos()))
            .setLongPollingTimeout(Durations.fromNanos(ReceiveSettings.LONG_POLL.toNanos()));
    request.getFilterExpressionBuilder().setType(FilterType.TAG).setExpression("wanted");
    return Futures.getUnchecked(calls.receiveMessage(proxy, request.build(), TIMEOUT)).stream()
        .filter(ReceiveMessageResponse::hasMessage)
        .<MessageView>map(response ->
            MessageViewImpl.fromProtobuf(response.getMessage(), new MessageQueueImpl(queue)))
        .toList();
  }

  @Override
  protected PushClient pushClient(PushClient.Listener listener) {
    return new OrderedPushConsumer(
        configuration,
        name,
        name,
        new FilterExpression("wanted"),
        ReceiveSettings.LONG_POLL,
        LEASE,
        OptionalInt.empty(),
        ReceiveLinger.Intervals.DEFAULT,
        ReceiveBudget.unlimited(),
        listener);
  }

  @Test
  void simpleConsumerLearnsTheLimitOfItsGroup() {
    assertThat(consumer.maxDeliveries()).isEqualTo(RETRIES + 1);
  }

  @Override
  protected SimpleConsumer consumer() {
    return consumer;
  }

  @Override
  protected <T> T resultOf(CompletableFuture<T> call) {
    return call.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Override
  protected void assertDeadLetters(int count) {
    DeadLetterWatch watch = new DeadLetterWatch(nameServers, name, name, _ -> {});
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> {
          watch.run();
          assertThat(watch.count()).hasValue(count);
        });
  }
}
