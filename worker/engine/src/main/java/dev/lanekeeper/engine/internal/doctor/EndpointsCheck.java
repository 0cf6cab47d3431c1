package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.core.admin.ProbeResult.Failed;
import dev.lanekeeper.core.admin.TopicRoute;
import java.util.List;

/** Checks that every RocketMQ proxy can be reached and matches the worker's TLS setting. */
record EndpointsCheck(BrokerResponses responses, Tls tls) implements Check {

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
      return ok(response.address() + " answers, " + tls.describe());
    }
    if (failed.kind() == ClientFailure.UNTRUSTED) {
      return error(
          "the certificate of " + response.address() + " is not trusted (" + failed.reason() + ")",
          "nothing can be received",
          "check --tls-ca");
    }
    if (failed.kind() == ClientFailure.TLS_MISMATCH) {
      return tls.isEnabled()
          ? error(
              "TLS is on, but " + response.address() + " does not support it",
              "nothing can be received",
              "--no-tls")
          : error(
              "TLS is off, but " + response.address() + " requires TLS or is not a gRPC port",
              "nothing can be received",
              "--tls, or --endpoints HOST:8081");
    }
    String what = "no RocketMQ proxy at " + response.address() + " (" + failed.reason() + ")";
    String remedy = "start the proxy, or check --endpoints and --tls";
    return anyReachable
        ? warning(what, "the other proxies take its load", remedy)
        : Finding.unreachable(name(), what, "nothing can be received", remedy);
  }
}
