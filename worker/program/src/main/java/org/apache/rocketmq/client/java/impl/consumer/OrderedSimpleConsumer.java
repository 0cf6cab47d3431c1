package org.apache.rocketmq.client.java.impl.consumer;

import apache.rocketmq.v2.Settings;
import java.time.Duration;
import java.util.Map;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;
import org.jspecify.annotations.NullMarked;

/** A SimpleConsumer of one topic that requests an {@link OrderedSubscription}. Thread-safe. */
@NullMarked
public final class OrderedSimpleConsumer extends SimpleConsumerImpl {
  private final SimpleSubscriptionSettings settings;

  private OrderedSimpleConsumer(
      ClientConfiguration configuration, String group, String topic, Duration longPoll) {
    super(configuration, group, longPoll, Map.of(topic, FilterExpression.SUB_ALL));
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
        };
  }

  /**
   * Connects a consumer. Fails in the same way as the client's builder.
   *
   * @param longPoll how long the proxy waits for a message before it answers a receive call
   */
  public static OrderedSimpleConsumer start(
      ClientConfiguration configuration, String group, String topic, Duration longPoll) {
    OrderedSimpleConsumer consumer =
        new OrderedSimpleConsumer(configuration, group, topic, longPoll);
    consumer.startAsync().awaitRunning();
    return consumer;
  }

  @Override
  public SimpleSubscriptionSettings getSettings() {
    return settings;
  }
}
