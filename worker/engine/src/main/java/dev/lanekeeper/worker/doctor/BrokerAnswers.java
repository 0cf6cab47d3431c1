package dev.lanekeeper.worker.doctor;

import dev.lanekeeper.program.broker.Answer;
import dev.lanekeeper.program.broker.BrokerConnection;
import dev.lanekeeper.program.broker.BrokerProbe;
import dev.lanekeeper.program.broker.ClientFailure;
import dev.lanekeeper.program.broker.Endpoints;
import dev.lanekeeper.program.broker.GroupSettings;
import dev.lanekeeper.program.broker.NameServers;
import dev.lanekeeper.program.broker.TopicRoute;
import dev.lanekeeper.worker.backlog.ClusterReader;
import dev.lanekeeper.worker.backlog.ClusterReader.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The proxies' responses about a topic and a consumer group. Immutable.
 *
 * @param routes the topic's route from each configured address
 * @param settings the consumer group's settings from the proxy that the route names, which is also
 *     where the client reads them
 * @param cluster the responses of the brokers themselves; empty without a NameServer
 */
record BrokerAnswers(
    List<ProxyResponse> routes,
    Answer<GroupSettings> settings,
    Optional<Answer<List<Member>>> cluster) {
  BrokerAnswers {
    routes = List.copyOf(routes);
  }

  BrokerAnswers(List<ProxyResponse> routes, Answer<GroupSettings> settings) {
    this(routes, settings, Optional.empty());
  }

  /** The answer of one proxy. */
  record ProxyResponse(String address, Answer<TopicRoute> route) {}

  static BrokerAnswers ask(BrokerConnection broker, Needs needs) {
    String topic = needs.topic();
    BrokerProbe probe = new BrokerProbe(broker.clientConfiguration(), broker.requestTimeout());
    List<ProxyResponse> routes = new ArrayList<>();
    for (Endpoints.Address address : broker.endpoints().addresses()) {
      routes.add(new ProxyResponse(address.toString(), probe.route(address.toString(), topic)));
    }
    ProxyResponse best = best(routes);
    if (best.route() instanceof Answer.Failed<TopicRoute> failed && failed.isInconclusive()) {
      return new BrokerAnswers(routes, new Answer.Failed<>(failed.kind(), failed.reason()));
    }
    String at =
        best.route() instanceof Answer.Given<TopicRoute> given
            ? given.value().endpoints()
            : best.address();
    Optional<Answer<List<Member>>> cluster =
        needs.nameServers().map(nameServers -> readCluster(nameServers, needs));
    Answer<GroupSettings> settings =
        cluster
            .flatMap(BrokerAnswers::incompleteGroup)
            .orElseGet(() -> probe.settings(at, topic, needs.consumerGroup()));
    return new BrokerAnswers(routes, settings, cluster);
  }

  private static Answer<List<Member>> readCluster(NameServers nameServers, Needs needs) {
    try {
      return new Answer.Given<>(
          new ClusterReader(nameServers, needs.topic(), needs.consumerGroup()).read());
    } catch (IOException failure) {
      return new Answer.Failed<>(ClientFailure.UNKNOWN, String.valueOf(failure.getMessage()));
    }
  }

  /**
   * Returns the brokers' answer if one of them lacks the group. Asking the proxy could then create
   * the group there, unordered.
   */
  private static Optional<Answer<GroupSettings>> incompleteGroup(Answer<List<Member>> cluster) {
    if (!(cluster instanceof Answer.Given<List<Member>> brokers)
        || brokers.value().stream().allMatch(broker -> broker.group().isPresent())) {
      return Optional.empty();
    }
    return Optional.of(
        brokers.value().stream()
            .flatMap(broker -> broker.group().stream())
            .findFirst()
            .<Answer<GroupSettings>>map(Answer.Given::new)
            .orElse(
                new Answer.Failed<>(
                    ClientFailure.CONSUMER_GROUP_NOT_FOUND, "no broker has the consumer group")));
  }

  /** Returns the most informative response about the topic's route. */
  Answer<TopicRoute> route() {
    return best(routes).route();
  }

  private static ProxyResponse best(List<ProxyResponse> routes) {
    return routes.stream()
        .filter(at -> at.route() instanceof Answer.Given<TopicRoute>)
        .findFirst()
        .or(() -> routes.stream().filter(at -> !isInconclusive(at)).findFirst())
        .orElse(routes.get(0));
  }

  static boolean isInconclusive(ProxyResponse at) {
    return at.route() instanceof Answer.Failed<TopicRoute> failed && failed.isInconclusive();
  }
}
