package dev.lanekeeper.core.admin;

import apache.rocketmq.v2.AddressScheme;
import apache.rocketmq.v2.MessageQueue;
import apache.rocketmq.v2.Permission;
import dev.lanekeeper.common.broker.ClientFailure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * A topic as described by its route, the list of queues and brokers that a proxy gives to clients.
 * Immutable.
 *
 * @param queuesByBroker the number of readable queues on each master broker, by name
 * @param unreadQueues the number of queues that producers write to and no consumer can read
 * @param brokers the number of instances (master and replicas) of each broker that has a readable
 *     master, by name
 * @param types the message types that the topic accepts; empty if a NameServer gave the route
 * @param endpoints the proxy address that the route advertises to clients
 */
public record TopicRoute(
    Map<String, Integer> queuesByBroker,
    int unreadQueues,
    Map<String, Integer> brokers,
    Set<String> types,
    String endpoints) {
  private static final int MASTER_ID = 0;

  public TopicRoute {
    queuesByBroker = Map.copyOf(queuesByBroker);
    brokers = Map.copyOf(brokers);
    types = Set.copyOf(types);
  }

  /** Returns the number of readable queues on all master brokers. */
  public int queues() {
    return queuesByBroker.values().stream().mapToInt(Integer::intValue).sum();
  }

  /**
   * Summarizes a proxy's response.
   *
   * @param queriedProxy the address to report if the topic has no readable queue
   */
  static TopicRoute of(List<MessageQueue> queues, apache.rocketmq.v2.Endpoints queriedProxy) {
    List<MessageQueue> readable =
        queues.stream()
            .filter(queue -> isReadable(queue) && queue.getBroker().getId() == MASTER_ID)
            .toList();
    Map<String, Integer> instanceCounts = new HashMap<>();
    readable.forEach(queue -> instanceCounts.put(queue.getBroker().getName(), 0));
    queues.stream()
        .map(MessageQueue::getBroker)
        .distinct()
        .forEach(
            broker -> instanceCounts.computeIfPresent(broker.getName(), (_, count) -> count + 1));
    Set<String> types = new TreeSet<>();
    queues.forEach(
        queue -> queue.getAcceptMessageTypesList().forEach(type -> types.add(type.name())));
    apache.rocketmq.v2.Endpoints target =
        readable.isEmpty() ? queriedProxy : readable.getFirst().getBroker().getEndpoints();
    long unread =
        queues.stream()
            .filter(queue ->
                queue.getPermission() == Permission.WRITE && queue.getBroker().getId() == MASTER_ID)
            .count();
    Map<String, Integer> queueCounts = new HashMap<>();
    readable.forEach(queue -> queueCounts.merge(queue.getBroker().getName(), 1, Integer::sum));
    return new TopicRoute(queueCounts, (int) unread, instanceCounts, types, text(target));
  }

  /** Returns the names of the brokers that serve a topic; empty if the request got no answer. */
  public static Optional<Set<String>> brokersOf(ProbeResult<TopicRoute> route) {
    return switch (route) {
      case ProbeResult.Success(TopicRoute given) -> Optional.of(given.brokers().keySet());
      // A NameServer drops a topic's route when the topic's last broker is unregistered. "Topic not
      // found" is therefore a valid response, which means that no broker serves the topic.
      case ProbeResult.Failed(ClientFailure kind, _) ->
          kind == ClientFailure.TOPIC_NOT_FOUND ? Optional.of(Set.of()) : Optional.empty();
    };
  }

  /**
   * Returns this route without the brokers that a NameServer no longer knows.
   *
   * @param registered the number of queues on each broker that the NameServer knows
   */
  public TopicRoute retain(Map<String, Integer> registered) {
    Map<String, Integer> remaining = new HashMap<>(brokers);
    if (!remaining.keySet().retainAll(registered.keySet())) {
      return this;
    }
    Map<String, Integer> remainingQueues = new HashMap<>(registered);
    remainingQueues.keySet().retainAll(remaining.keySet());
    return new TopicRoute(remainingQueues, unreadQueues, remaining, types, endpoints);
  }

  /** Formats endpoints as {@code --endpoints} expects them. */
  private static String text(apache.rocketmq.v2.Endpoints endpoints) {
    boolean brackets = endpoints.getScheme() == AddressScheme.IPv6;
    return endpoints.getAddressesList().stream()
        .map(at -> (brackets ? "[" + at.getHost() + "]" : at.getHost()) + ":" + at.getPort())
        .collect(Collectors.joining(";"));
  }

  private static boolean isReadable(MessageQueue queue) {
    return queue.getPermission() == Permission.READ
        || queue.getPermission() == Permission.READ_WRITE;
  }
}
