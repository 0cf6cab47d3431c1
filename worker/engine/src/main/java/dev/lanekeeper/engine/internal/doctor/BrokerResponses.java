package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.admin.BrokerProbe;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.ClusterReader.Member;
import dev.lanekeeper.core.admin.GroupSettings;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The responses of RocketMQ's proxies to queries about a topic and a consumer group. Immutable.
 *
 * @param routes the topic's route (its brokers and queues), as each configured proxy reports it
 * @param settings the consumer group's settings from the proxy named in the route, which the
 *     RocketMQ client also uses
 * @param cluster the responses of the brokers themselves; empty without a NameServer
 */
record BrokerResponses(
    List<ProxyResponse> routes,
    ProbeResult<GroupSettings> settings,
    Optional<ProbeResult<List<Member>>> cluster) {
  /** How long a proxy may need to reload a cache entry from a NameServer or broker. */
  private static final Duration RELOAD_TIME = Duration.ofMillis(500);

  private static final Duration SHORT_RETRY_TIME = Duration.ofSeconds(1);

  BrokerResponses {
    routes = List.copyOf(routes);
  }

  BrokerResponses(List<ProxyResponse> routes, ProbeResult<GroupSettings> settings) {
    this(routes, settings, Optional.empty());
  }

  /** The response of one proxy. */
  record ProxyResponse(String address, ProbeResult<TopicRoute> route) {}

  /**
   * Like {@link #ask}, but avoids old entries of the proxies' caches. A proxy answers from its
   * cache, however old the entry is, and only then reloads it ({@code TopicRouteService}, 5.5.0).
   * Reloaded routes can still be 20 s old, so a NameServer has the last word on which brokers
   * exist.
   */
  static BrokerResponses askCurrent(BrokerConnection broker, CheckContext checkContext) {
    BrokerResponses cached = ask(broker, checkContext);
    if (isInconclusive(best(cached.routes))) {
      return cached;
    }
    try {
      TimeUnit.MILLISECONDS.sleep(RELOAD_TIME.toMillis());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return cached;
    }
    BrokerResponses reloaded = ask(broker, checkContext);
    Optional<NameServers> nameServers = checkContext.nameServers();
    try {
      return nameServers.isEmpty()
          ? reloaded
          : reloaded.retain(
              new ClusterReader(
                      nameServers.get(), checkContext.topic(), checkContext.consumerGroup())
                  .registeredQueues());
    } catch (IOException reportedByClusterCheck) {
      return reloaded;
    }
  }

  /** Returns a copy whose routes have only the brokers that a NameServer knows. */
  BrokerResponses retain(Map<String, Integer> registeredQueues) {
    List<ProxyResponse> current = new ArrayList<>();
    for (ProxyResponse response : routes) {
      ProbeResult<TopicRoute> route = response.route();
      if (route instanceof ProbeResult.Success<TopicRoute> given) {
        route =
            registeredQueues.isEmpty()
                ? new ProbeResult.Failed<>(
                    ClientFailure.TOPIC_NOT_FOUND, "the NameServer knows no master with the topic")
                : new ProbeResult.Success<>(given.value().retain(registeredQueues));
      }
      current.add(new ProxyResponse(response.address(), route));
    }
    return new BrokerResponses(current, settings, cluster);
  }

  static BrokerResponses ask(BrokerConnection broker, CheckContext checkContext) {
    String topic = checkContext.topic();
    BrokerProbe probe = new BrokerProbe(broker.clientConfiguration(), broker.requestTimeout());
    List<ProxyResponse> routes = askForRoutes(probe, broker.endpoints(), topic);
    ProxyResponse best = best(routes);
    if (best.route() instanceof ProbeResult.Failed<TopicRoute> failed && failed.isInconclusive()) {
      return new BrokerResponses(routes, new ProbeResult.Failed<>(failed.kind(), failed.reason()));
    }
    String proxyAddress =
        best.route() instanceof ProbeResult.Success<TopicRoute> given
            ? given.value().endpoints()
            : best.address();
    Optional<ProbeResult<List<Member>>> cluster =
        checkContext.nameServers().map(nameServers -> readCluster(nameServers, checkContext));
    ProbeResult<GroupSettings> settings =
        cluster
            .flatMap(BrokerResponses::incompleteGroup)
            .orElseGet(() -> probe.settings(proxyAddress, topic, checkContext.consumerGroup()));
    return new BrokerResponses(routes, settings, cluster);
  }

  /** Waits long for a silent proxy only if no other one answers. */
  private static List<ProxyResponse> askForRoutes(
      BrokerProbe probe, Endpoints proxies, String topic) {
    if (proxies.addresses().size() > 1) {
      List<ProxyResponse> routes = askEach(probe.retryingFor(SHORT_RETRY_TIME), proxies, topic);
      if (routes.stream().anyMatch(response -> response.route() instanceof ProbeResult.Success)) {
        return routes;
      }
    }
    return askEach(probe, proxies, topic);
  }

  private static List<ProxyResponse> askEach(BrokerProbe probe, Endpoints proxies, String topic) {
    return proxies.addresses().stream()
        .map(Endpoints.Address::toString)
        .map(address -> new ProxyResponse(address, probe.route(address, topic)))
        .toList();
  }

  private static ProbeResult<List<Member>> readCluster(
      NameServers nameServers, CheckContext checkContext) {
    try {
      return new ProbeResult.Success<>(
          new ClusterReader(nameServers, checkContext.topic(), checkContext.consumerGroup())
              .read());
    } catch (IOException failure) {
      return new ProbeResult.Failed<>(
          Brokers.lacksRight(failure) ? ClientFailure.UNAUTHORIZED : ClientFailure.UNKNOWN,
          String.valueOf(failure.getMessage()));
    }
  }

  /**
   * Returns the consumer group's settings as the brokers report them, if at least one broker lacks
   * the group; otherwise empty. The proxy must not be queried in that case, because the query could
   * create the group on that broker without ordered delivery.
   */
  private static Optional<ProbeResult<GroupSettings>> incompleteGroup(
      ProbeResult<List<Member>> cluster) {
    if (!(cluster instanceof ProbeResult.Success<List<Member>> brokers)
        || brokers.value().stream().allMatch(broker -> broker.group().isPresent())) {
      return Optional.empty();
    }
    return Optional.of(
        brokers.value().stream()
            .flatMap(broker -> broker.group().stream())
            .findFirst()
            .<ProbeResult<GroupSettings>>map(ProbeResult.Success::new)
            .orElse(
                new ProbeResult.Failed<>(
                    ClientFailure.CONSUMER_GROUP_NOT_FOUND, "no broker has the consumer group")));
  }

  /** Returns the most informative response about the topic's route. */
  ProbeResult<TopicRoute> route() {
    return best(routes).route();
  }

  private static ProxyResponse best(List<ProxyResponse> routes) {
    return routes.stream()
        .filter(response -> response.route() instanceof ProbeResult.Success<TopicRoute>)
        .findFirst()
        .or(() -> routes.stream().filter(response -> !isInconclusive(response)).findFirst())
        .orElse(routes.getFirst());
  }

  static boolean isInconclusive(ProxyResponse response) {
    return response.route() instanceof ProbeResult.Failed<TopicRoute> failed
        && failed.isInconclusive();
  }
}
