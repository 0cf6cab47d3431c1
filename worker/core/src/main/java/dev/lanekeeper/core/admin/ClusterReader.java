package dev.lanekeeper.core.admin;

import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.common.broker.NameServers;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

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

  private static final int GET_CONSUMERS = 38;
  private static final int CHECK_CLIENT_CONFIG = 46;
  private static final int SUBSCRIPTION_PARSE_FAILED = 23;

  private final Brokers brokers;
  private final Offsets offsets;
  private final String consumerGroup;

  public ClusterReader(NameServers nameServers, String topic, String consumerGroup) {
    this.brokers = new Brokers(nameServers, topic);
    this.offsets = Offsets.of(nameServers, topic, consumerGroup);
    this.consumerGroup = offsets.consumerGroup();
  }

  /**
   * One master broker. Immutable.
   *
   * @param version such as 5.3.3, or "unknown"
   * @param group empty if the broker does not have the consumer group
   */
  public record Member(
      String name, boolean hasTopic, String version, Optional<GroupSettings> group) {}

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

  /**
   * Returns the settings of each of the topic's brokers.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public SortedMap<String, BrokerConfig> configByBroker() throws IOException {
    SortedMap<String, BrokerConfig> byBroker = new TreeMap<>();
    brokers
        .request(
            (broker, _, connection) -> List.of(Map.entry(broker, BrokerConfig.read(connection))))
        .forEach(found -> byBroker.put(found.getKey(), found.getValue()));
    return byBroker;
  }

  /**
   * Returns what the brokers object to in the syntax of an SQL92 filter.
   *
   * @throws IOException if a broker is unreachable
   */
  public Optional<String> syntaxError(String filter) throws IOException {
    byte[] body =
        JsonTrees.STANDARD.bytes(
            JsonNodeFactory.instance
                .objectNode()
                .put("group", consumerGroup)
                .set(
                    "subscriptionData",
                    JsonTrees.object(
                        Map.of(
                            "topic",
                            offsets.topic(),
                            "subString",
                            filter,
                            "expressionType",
                            "SQL92"))));
    return brokers
        .request(
            (_, _, connection) -> List.of(connection.request(CHECK_CLIENT_CONFIG, Map.of(), body)))
        .stream()
        .filter(response -> response.code() == SUBSCRIPTION_PARSE_FAILED)
        .map(response -> response.remark().lines().findFirst().orElse(""))
        .findFirst();
  }

  /** Returns the topic's route. Asks only the NameServer. */
  public ProbeResult<TopicRoute> route() {
    return brokers.probeRoute();
  }

  /**
   * Returns the client ids of the group's connected consumers. Needs only the rights of a consumer.
   */
  public ProbeResult<Set<String>> consumers() {
    try {
      return new ProbeResult.Success<>(new TreeSet<>(brokers.request(this::consumers)));
    } catch (IOException failure) {
      return new ProbeResult.Failed<>(
          Brokers.kindOf(failure), String.valueOf(failure.getMessage()));
    }
  }

  private List<String> consumers(String broker, int queues, RemotingConnection connection)
      throws IOException {
    offsets.stored(connection, 0); // Throws if the user has no right to the topic or the group.
    RemotingConnection.Response response =
        connection.request(GET_CONSUMERS, Map.of("consumerGroup", consumerGroup));
    // A broker responds with an error if the group has no consumer.
    return response.code() != 0
        ? List.of()
        : response.json().path("consumerIdList").valueStream().map(id -> id.asString("")).toList();
  }

  private List<Member> read(String broker, int queues, RemotingConnection connection)
      throws IOException {
    RemotingConnection.Response groups =
        Brokers.requireSuccess(connection.request(GET_ALL_GROUPS, Map.of()));
    Optional<GroupSettings> group =
        groups
            .json()
            .path("subscriptionGroupTable")
            .optional(consumerGroup)
            .map(ClusterReader::settings);
    return List.of(
        new Member(broker, queues > 0, BrokerConfig.versionName(groups.version()), group));
  }

  private static GroupSettings settings(JsonNode group) {
    return new GroupSettings(
        group.path("consumeMessageOrderly").asBoolean(false), group.path("retryMaxTimes").asInt(0));
  }
}
