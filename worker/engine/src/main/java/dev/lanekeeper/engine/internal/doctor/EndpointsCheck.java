package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.ProbeResult.Failed;
import dev.lanekeeper.common.broker.TopicRoute;
import java.util.List;
import java.util.Locale;

/** Checks that every RocketMQ proxy can be reached and matches the worker's TLS setting. */
record EndpointsCheck(BrokerResponses responses, boolean tls) implements Check {

  @Override
  public String name() {
    return "endpoints";
  }

  @Override
  public List<Finding> examine() {
    boolean anyReachable =
        responses.routes().stream().anyMatch(response -> !BrokerResponses.isInconclusive(response));
    return responses.routes().stream().map(response -> examine(response, anyReachable)).toList();
  }

  private Finding examine(BrokerResponses.ProxyResponse response, boolean anyReachable) {
    if (!(response.route() instanceof Failed<TopicRoute> failed) || !failed.isInconclusive()) {
      return ok(
          String.format(
              Locale.ROOT,
              "%s answers, %s",
              response.address(),
              tls ? "with TLS, whose certificate is not checked" : "without TLS"));
    }
    if (failed.kind() == ClientFailure.TLS_MISMATCH) {
      return tls
          ? error(
              String.format(
                  Locale.ROOT, "TLS is on, but %s does not support it", response.address()),
              "nothing can be received",
              "--no-tls")
          : error(
              String.format(
                  Locale.ROOT,
                  "TLS is off, but %s requires TLS or is not a gRPC port",
                  response.address()),
              "nothing can be received",
              "--tls, or --endpoints HOST:8081");
    }
    String what =
        String.format(
            Locale.ROOT, "no RocketMQ proxy at %s (%s)", response.address(), failed.reason());
    String remedy = "start the proxy, or check --endpoints and --tls";
    return anyReachable
        ? warning(what, "the other proxies take its load", remedy)
        : Finding.unreachable(name(), what, "nothing can be received", remedy);
  }
}
