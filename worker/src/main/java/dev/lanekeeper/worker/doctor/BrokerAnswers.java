package dev.lanekeeper.worker.doctor;

import dev.lanekeeper.program.broker.Answer;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.broker.BrokerProbe;
import dev.lanekeeper.program.broker.Endpoints;
import dev.lanekeeper.program.broker.GroupSettings;
import dev.lanekeeper.program.broker.TopicRoute;
import java.util.ArrayList;
import java.util.List;

/**
 * The proxies' responses about a topic and a consumer group. Immutable.
 *
 * @param routes the topic's route from each configured address
 * @param settings the consumer group's settings from the proxy that the route names, which is also
 *     where the client reads them
 */
record BrokerAnswers(List<ProxyResponse> routes, Answer<GroupSettings> settings) {
  BrokerAnswers {
    routes = List.copyOf(routes);
  }

  /** The answer of one proxy. */
  record ProxyResponse(String address, Answer<TopicRoute> route) {}

  static BrokerAnswers ask(BrokerOptions broker, String topic, String consumerGroup) {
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
    return new BrokerAnswers(routes, probe.settings(at, topic, consumerGroup));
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
