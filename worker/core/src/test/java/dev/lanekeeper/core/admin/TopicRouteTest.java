package dev.lanekeeper.core.admin;

import static org.assertj.core.api.Assertions.assertThat;

import apache.rocketmq.v2.Broker;
import apache.rocketmq.v2.MessageQueue;
import apache.rocketmq.v2.Permission;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TopicRouteTest {
  @Test
  void onlyMastersCountAsQueuesAndAsServingBrokers() {
    List<MessageQueue> queues =
        List.of(
            queue("a", 0, 0),
            queue("a", 0, 1),
            queue("a", 1, 0),
            queue("a", 1, 1),
            queue("b", 1, 0));

    TopicRoute route = TopicRoute.of(queues, apache.rocketmq.v2.Endpoints.getDefaultInstance());

    assertThat(route.queues()).isEqualTo(2);
    assertThat(route.brokers()).isEqualTo(Map.of("a", 2));
  }

  private static MessageQueue queue(String broker, int replica, int id) {
    return MessageQueue.newBuilder()
        .setBroker(Broker.newBuilder().setName(broker).setId(replica))
        .setId(id)
        .setPermission(Permission.READ_WRITE)
        .build();
  }
}
