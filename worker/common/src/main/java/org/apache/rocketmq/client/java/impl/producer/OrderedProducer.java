package org.apache.rocketmq.client.java.impl.producer;

import dev.lanekeeper.common.broker.AnnouncedAddress;
import dev.lanekeeper.common.broker.ProxyChannels;
import java.util.HashSet;
import java.util.Set;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.producer.Producer;
import org.apache.rocketmq.client.java.route.TopicRouteData;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.ListenableFuture;
import org.jspecify.annotations.NullMarked;

/**
 * A producer for one topic that never retries: a late retry could arrive after the next message,
 * and break the order. Unlike the client's builder, it lets {@link ProxyChannels} make its
 * connections. Thread-safe.
 */
@NullMarked
public final class OrderedProducer extends ProducerImpl {
  private final AnnouncedAddress announced = new AnnouncedAddress();

  private OrderedProducer(ClientConfiguration configuration, String topic) {
    // The client adds to the set of topics when it sends.
    super(configuration, new HashSet<>(Set.of(topic)), /* maxAttempts= */ 1, /* checker= */ null);
  }

  /** Connects a producer. Throws the same exceptions as {@code ProducerBuilder.build()}. */
  public static Producer start(ClientConfiguration configuration, String topic) {
    new ProducerBuilderImpl().setTopics(topic); // Throws for an invalid name.
    OrderedProducer producer = new OrderedProducer(configuration, topic);
    ProxyChannels.start(producer, producer.announced);
    return producer;
  }

  @Override
  public ListenableFuture<TopicRouteData> onTopicRouteDataFetched(
      String topic, TopicRouteData route) throws ClientException {
    announced.remember(route);
    return super.onTopicRouteDataFetched(topic, route);
  }
}
