package dev.lanekeeper.engine.internal.backlog;

import dev.lanekeeper.common.broker.GroupSettings;
import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * Reads a consumer group's settings from every broker of a topic's cluster. All brokers matter,
 * because RocketMQ's proxy may take the settings from any of them, even from one without the topic.
 * Thread-safe.
 */
public final class ClusterReader {
  /**
   * The request code that lists all consumer groups. The request for a single group is avoided,
   * because it creates a missing group if the broker has automatic creation enabled.
   */
  private static final int GET_ALL_GROUPS = 201;

  private final Brokers brokers;
  private final String consumerGroup;

  public ClusterReader(NameServers nameServers, String topic, String consumerGroup) {
    this.brokers = new Brokers(nameServers, topic);
    this.consumerGroup = consumerGroup;
  }

  /**
   * One master broker. Immutable.
   *
   * @param group empty if the broker does not have the consumer group
   */
  public record Member(
      String name, boolean hasTopic, BrokerConfig config, Optional<GroupSettings> group) {}

  /**
   * Returns the brokers, sorted by name.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public List<Member> read() throws IOException {
    return brokers.requestCluster(this::read).stream()
        .sorted(Comparator.comparing(Member::name))
        .toList();
  }

  /**
   * Returns the number of the topic's queues on each master that is registered now. Asks only the
   * NameServer.
   *
   * @throws IOException if no NameServer answers
   */
  public Map<String, Integer> registeredQueues() throws IOException {
    return brokers.queuesByMaster();
  }

  private List<Member> read(String broker, int queues, RemotingConnection connection)
      throws IOException {
    Optional<GroupSettings> group =
        Brokers.requireSuccess(connection.request(GET_ALL_GROUPS, Map.of()))
            .json()
            .path("subscriptionGroupTable")
            .optional(consumerGroup)
            .map(ClusterReader::settings);
    return List.of(new Member(broker, queues > 0, BrokerConfig.read(connection), group));
  }

  private static GroupSettings settings(JsonNode group) {
    return new GroupSettings(
        group.path("consumeMessageOrderly").asBoolean(false), group.path("retryMaxTimes").asInt(0));
  }
}
