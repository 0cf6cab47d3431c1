package org.apache.rocketmq.client.java.impl.consumer;

import apache.rocketmq.v2.ReceiveMessageRequest;
import apache.rocketmq.v2.Settings;
import dev.lanekeeper.common.broker.AnnouncedAddress;
import dev.lanekeeper.common.broker.BrokerSelector;
import dev.lanekeeper.common.broker.ProxyChannels;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import net.javacrumbs.futureconverter.java8guava.FutureConverter;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.apache.rocketmq.client.java.route.MessageQueueImpl;
import org.apache.rocketmq.client.java.route.TopicRouteData;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * A SimpleConsumer of one topic that requests an {@link OrderedSubscription}, and keeps receive
 * calls open at every broker. Thread-safe.
 */
@NullMarked
public final class OrderedSimpleConsumer extends SimpleConsumerImpl {
  private final BrokerSelector<MessageQueueImpl> brokers = new BrokerSelector<>(System::nanoTime);
  private final AnnouncedAddress announced = new AnnouncedAddress();
  private final BoundedReceive receive;
  private final SimpleSubscriptionSettings settings;
  private volatile int maxDeliveries;

  private OrderedSimpleConsumer(
      ClientConfiguration configuration,
      String group,
      String topic,
      FilterExpression filter,
      Duration longPoll,
      ReceiveLinger.Intervals linger,
      ReceiveBudget budget) {
    super(configuration, group, longPoll, Map.of(topic, filter));
    this.receive = new BoundedReceive(this, linger, budget);
    this.settings =
        new SimpleSubscriptionSettings(
            configuration,
            clientId,
            clientType(),
            endpoints,
            group,
            longPoll,
            getSubscriptionExpressions()) {
          @Override
          public Settings toProtobuf() {
            return OrderedSubscription.addTo(super.toProtobuf());
          }

          @Override
          public void sync(Settings reported) {
            super.sync(reported);
            maxDeliveries = reported.getBackoffPolicy().getMaxAttempts();
          }
        };
  }

  /**
   * Connects a consumer. Throws the same exceptions as {@code SimpleConsumerBuilder.build()}.
   *
   * @param longPoll how long the proxy waits for a message before it answers a receive call
   * @param linger how long messages gather before a receive call
   * @param budget limits the received bytes; the caller must release each received message
   */
  public static OrderedSimpleConsumer start(
      ClientConfiguration configuration,
      String group,
      String topic,
      FilterExpression filter,
      Duration longPoll,
      ReceiveLinger.Intervals linger,
      ReceiveBudget budget) {
    OrderedSimpleConsumer consumer =
        new OrderedSimpleConsumer(configuration, group, topic, filter, longPoll, linger, budget);
    ProxyChannels.start(consumer, consumer.announced);
    return consumer;
  }

  @Override
  public SimpleSubscriptionSettings getSettings() {
    return settings;
  }

  @Override
  public ListenableFuture<TopicRouteData> onTopicRouteDataFetched(
      String topic, TopicRouteData route) throws ClientException {
    announced.remember(route);
    return super.onTopicRouteDataFetched(topic, route);
  }

  /**
   * Returns the number of brokers that serve the topic. At least that many threads should receive
   * concurrently. Otherwise a long poll at an idle broker delays the messages of the other brokers.
   */
  public int brokerCount() {
    return brokers.brokerCount();
  }

  /** Returns how often the proxy delivers a message; zero until it has reported that. */
  public int maxDeliveries() {
    return maxDeliveries;
  }

  /** Returns the number of readable queues in the topic's current route. */
  public int queueCount() {
    return brokers.queueCount();
  }

  @Override
  protected SubscriptionLoadBalancer updateSubscriptionLoadBalancer(
      String topic, TopicRouteData route) {
    SubscriptionLoadBalancer readable = super.updateSubscriptionLoadBalancer(topic, route);
    brokers.update(
        readable.messageQueues.stream()
            .collect(Collectors.groupingBy(queue -> queue.getBroker().getName())));
    return readable;
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // The caller sees failures in the result.
  protected ListenableFuture<ReceiveMessageResult> receiveMessage(
      ReceiveMessageRequest request, MessageQueueImpl roundRobinQueue, Duration longPoll) {
    BrokerSelector<MessageQueueImpl>.Call call = brokers.select();
    MessageQueueImpl queue = call.queue();
    ReceiveMessageRequest redirected =
        request.toBuilder().setMessageQueue(queue.toProtobuf()).build();
    ListenableFuture<ReceiveMessageResult> result = receive.receive(redirected, queue, longPoll);
    FutureConverter.toCompletableFuture(result)
        .whenComplete((_, failure) -> call.finish(failure != null));
    return result;
  }
}
