package dev.lanekeeper.core.admin;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.settings.ConnectionAdvice;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Looks up the brokers of a topic at a NameServer, and queries them. Thread-safe. */
public final class Brokers {
  private static final int GET_ROUTE = 105;
  private static final int GET_CLUSTER_INFO = 106;
  private static final int NO_PERMISSION = 16;
  private static final int TOPIC_NOT_EXIST = 17;
  private static final int READ_PERMISSION = 4;
  private static final int WRITE_PERMISSION = 2;
  private static final String MASTER = "0";
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(3);

  /** Tells a proxy to which broker it must forward a request. */
  private static final String BROKER_NAME_FIELD = "bname";

  /**
   * Proxies, and brokers before 5.3, report a refusal of their access control as an internal error.
   */
  private static final Pattern ACCESS_REFUSAL =
      Pattern.compile(
          "AclException|username cannot be null|check signature failed|User:\\S+ (is not found|is disabled|has no permission)");

  /** The refusals of a known user in ACL 2 and in ACL 1. */
  private static final Pattern MISSING_RIGHT =
      Pattern.compile("has no permission|Need admin permission|No default permission");

  private final NameServers nameServers;
  private final String topic;

  public Brokers(NameServers nameServers, String topic) {
    this.nameServers = nameServers;
    this.topic = nameServers.qualify(topic);
  }

  /** The requests to send to each broker. */
  @FunctionalInterface
  public interface BrokerQuery<T> {
    /**
     * Queries one broker.
     *
     * @param broker the broker's name
     * @param queues the topic's number of queues on this broker
     */
    List<T> request(String broker, int queues, RemotingConnection connection) throws IOException;
  }

  /**
   * Queries every master broker, and concatenates the results.
   *
   * @throws IOException if a broker is unreachable or refuses the request
   */
  public <T> List<T> request(BrokerQuery<T> query) throws IOException {
    JsonNode route = route();
    return request(route.path("brokerDatas"), route, query);
  }

  /**
   * Like {@link #request}, but continues with the other brokers after one has failed.
   *
   * @throws IOException if no NameServer returns the route
   */
  <T> List<T> requestReachable(BrokerQuery<T> query, Consumer<IOException> onFailure)
      throws IOException {
    JsonNode route = route();
    List<T> results = new ArrayList<>();
    for (JsonNode broker : route.path("brokerDatas")) {
      try {
        results.addAll(request(List.of(broker), route, query));
      } catch (IOException failure) {
        onFailure.accept(failure);
      }
    }
    return results;
  }

  /** Like {@link #request}, but includes the brokers of the same clusters that lack the topic. */
  <T> List<T> requestCluster(BrokerQuery<T> query) throws IOException {
    JsonNode route = route();
    List<JsonNode> clusters = route.findValues("cluster");
    List<JsonNode> brokers =
        askNameServer(GET_CLUSTER_INFO, Map.of())
            .path("brokerAddrTable")
            .valueStream()
            .filter(broker -> clusters.contains(broker.path("cluster")))
            .toList();
    return request(brokers, route, query);
  }

  /**
   * Throws if a broker of the topic has only replicas, because {@link #request} would skip a broker
   * without a master.
   */
  public void requireMasters() throws IOException {
    for (JsonNode broker : route().path("brokerDatas")) {
      if (!broker.path("brokerAddrs").has(MASTER)) {
        throw new IOException(
            "broker " + broker.path("brokerName").asString("") + " has no master");
      }
    }
  }

  /**
   * Returns the number of queues of each broker that has a master; none if the topic is unknown.
   */
  Map<String, Integer> queuesByMaster() throws IOException {
    JsonNode route;
    try {
      route = route();
    } catch (IOException failure) {
      if (failure.getCause() instanceof UnknownTopicException) {
        return Map.of();
      }
      throw failure;
    }
    Map<String, Integer> queues = new HashMap<>();
    for (JsonNode broker : route.path("brokerDatas")) {
      if (broker.path("brokerAddrs").has(MASTER)) {
        String name = broker.path("brokerName").asString("");
        queues.put(name, numberOfQueues(route, name));
      }
    }
    return Collections.unmodifiableMap(queues);
  }

  /** Returns the names of the brokers that accept new messages of the topic. */
  Set<String> writable() throws IOException {
    return route()
        .path("queueDatas")
        .valueStream()
        .filter(queues -> (queues.path("perm").asInt(0) & WRITE_PERMISSION) != 0)
        .map(queues -> queues.path("brokerName").asString(""))
        .collect(Collectors.toSet());
  }

  /** Returns the topic's readable queues and their brokers, or why there is no route. */
  ProbeResult<TopicRoute> probeRoute() {
    JsonNode route;
    try {
      route = route();
    } catch (IOException failure) {
      return new ProbeResult.Failed<>(kindOf(failure), String.valueOf(failure.getMessage()));
    }
    Map<String, Integer> readable = new HashMap<>();
    int unread = 0;
    for (JsonNode queues : route.path("queueDatas")) {
      String name = queues.path("brokerName").asString("");
      int permissions = queues.path("perm").asInt(0);
      if ((permissions & READ_PERMISSION) != 0) {
        readable.put(name, queues.path("readQueueNums").asInt(0));
      }
      if ((permissions & WRITE_PERMISSION) != 0) {
        unread +=
            Math.max(0, queues.path("writeQueueNums").asInt(0) - readable.getOrDefault(name, 0));
      }
    }
    Map<String, Integer> instances = new HashMap<>();
    for (JsonNode broker : route.path("brokerDatas")) {
      String name = broker.path("brokerName").asString("");
      if (readable.containsKey(name) && broker.path("brokerAddrs").has(MASTER)) {
        instances.put(name, broker.path("brokerAddrs").size());
      }
    }
    readable.keySet().retainAll(instances.keySet());
    return new ProbeResult.Success<>(
        new TopicRoute(readable, unread, instances, Set.of(), nameServers.endpoints().toString()));
  }

  private <T> List<T> request(Iterable<JsonNode> brokers, JsonNode route, BrokerQuery<T> query)
      throws IOException {
    List<T> results = new ArrayList<>();
    for (JsonNode broker : brokers) {
      String name = broker.path("brokerName").asString("");
      String master = broker.path("brokerAddrs").path(MASTER).asString("");
      if (!master.isEmpty()) {
        results.addAll(request(name, address(master), numberOfQueues(route, name), query));
      }
    }
    return results;
  }

  private <T> List<T> request(
      String broker, Endpoints.Address address, int queues, BrokerQuery<T> query)
      throws IOException {
    try (RemotingConnection connection = connect(address, Map.of(BROKER_NAME_FIELD, broker))) {
      return query.request(broker, queues, connection);
    } catch (IOException cause) {
      throw new IOException(
          String.format(Locale.ROOT, "broker %s at %s: %s", broker, address, cause.getMessage()),
          cause);
    }
  }

  /** Opens a connection that adds the common fields to each request, and signs it. */
  private RemotingConnection connect(Endpoints.Address address, Map<String, String> common)
      throws IOException {
    return new RemotingConnection(
        address,
        REQUEST_TIMEOUT,
        nameServers.tls(),
        (fields, body) -> {
          Map<String, String> all = new HashMap<>(common);
          all.putAll(fields);
          return nameServers.sign(nameServers.inNamespace(all), body);
        });
  }

  /** Classifies an exception that a method of this class has thrown. */
  static ClientFailure kindOf(IOException failure) {
    if (failure.getCause() instanceof UnknownTopicException) {
      return ClientFailure.TOPIC_NOT_FOUND;
    }
    if (failure.getCause() instanceof AccessDeniedException) {
      return ClientFailure.UNAUTHORIZED;
    }
    return ClientFailure.of(failure) == ClientFailure.UNTRUSTED
        ? ClientFailure.UNTRUSTED
        : ClientFailure.UNREACHABLE;
  }

  /**
   * Returns whether a request has failed because its user lacks a right. Wrong or missing
   * credentials do not count.
   */
  public static boolean lacksRight(IOException failure) {
    return Causes.of(failure).stream()
        .anyMatch(cause ->
            cause instanceof AccessDeniedException
                && MISSING_RIGHT.matcher(String.valueOf(cause.getMessage())).find());
  }

  private JsonNode route() throws IOException {
    return askNameServer(GET_ROUTE, Map.of("topic", topic, "acceptStandardJsonOnly", "true"));
  }

  private JsonNode askNameServer(int code, Map<String, String> fields) throws IOException {
    IOException failure = new IOException("no NameServer is configured");
    for (Endpoints.Address nameServer : nameServers.endpoints().addresses()) {
      try (RemotingConnection connection = connect(nameServer, Map.of())) {
        return requireSuccess(connection.request(code, fields)).json();
      } catch (IOException cause) {
        failure = new IOException("NameServer " + nameServer + ": " + cause.getMessage(), cause);
      }
    }
    throw failure;
  }

  private static int numberOfQueues(JsonNode route, String broker) {
    for (JsonNode queues : route.path("queueDatas")) {
      if (queues.path("brokerName").asString("").equals(broker)) {
        return queues.path("readQueueNums").asInt(0);
      }
    }
    return 0;
  }

  private static Endpoints.Address address(String text) {
    return Endpoints.parse(text).addresses().getFirst();
  }

  public static RemotingConnection.Response requireSuccess(RemotingConnection.Response response)
      throws IOException {

    if (response.code() == NO_PERMISSION || ACCESS_REFUSAL.matcher(response.remark()).find()) {
      throw new AccessDeniedException(
          "access denied ("
              + response.remark()
              + "); "
              + ConnectionAdvice.CHECK_CREDENTIALS
              + " the rights in"
              + " worker/docs/clusters.md#access-control");
    }
    if (response.code() != 0) {
      String refusal =
          String.format(
              Locale.ROOT, "refused with code %d: %s", response.code(), response.remark());
      throw response.code() == TOPIC_NOT_EXIST
          ? new UnknownTopicException(refusal)
          : new IOException(refusal);
    }
    return response;
  }

  private static final class AccessDeniedException extends IOException {
    private static final long serialVersionUID = 1L;

    AccessDeniedException(String message) {
      super(message);
    }
  }

  private static final class UnknownTopicException extends IOException {
    private static final long serialVersionUID = 1L;

    UnknownTopicException(String message) {
      super(message);
    }
  }
}
