package dev.lanekeeper.worker.doctor;

import dev.lanekeeper.program.broker.BrokerConnection;
import dev.lanekeeper.program.broker.BrokerProbe;
import dev.lanekeeper.program.broker.ClientFailure;
import dev.lanekeeper.program.broker.Endpoints;
import dev.lanekeeper.program.broker.GroupSettings;
import dev.lanekeeper.program.broker.NameServers;
import dev.lanekeeper.program.broker.ProbeResult;
import dev.lanekeeper.program.broker.TopicRoute;
import dev.lanekeeper.worker.backlog.ClusterReader;
import dev.lanekeeper.worker.backlog.ClusterReader.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
  BrokerResponses {
    routes = List.copyOf(routes);
  }

  BrokerResponses(List<ProxyResponse> routes, ProbeResult<GroupSettings> settings) {
    this(routes, settings, Optional.empty());
  }

  /** The response of one proxy. */
  record ProxyResponse(String address, ProbeResult<TopicRoute> route) {}

  static BrokerResponses ask(BrokerConnection broker, CheckContext checkContext) {
    String topic = checkContext.topic();
    BrokerProbe probe = new BrokerProbe(broker.clientConfiguration(), broker.requestTimeout());
    List<ProxyResponse> routes = new ArrayList<>();
    for (Endpoints.Address address : broker.endpoints().addresses()) {
      routes.add(new ProxyResponse(address.toString(), probe.route(address.toString(), topic)));
    }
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

  private static ProbeResult<List<Member>> readCluster(
      NameServers nameServers, CheckContext checkContext) {
    try {
      return new ProbeResult.Success<>(
          new ClusterReader(nameServers, checkContext.topic(), checkContext.consumerGroup())
              .read());
    } catch (IOException failure) {
      return new ProbeResult.Failed<>(ClientFailure.UNKNOWN, String.valueOf(failure.getMessage()));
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
        .orElse(routes.get(0));
  }

  static boolean isInconclusive(ProxyResponse response) {
    return response.route() instanceof ProbeResult.Failed<TopicRoute> failed
        && failed.isInconclusive();
  }
}
