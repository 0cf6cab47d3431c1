package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.settings.HostNames;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.SettingName;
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
    if (failed.kind() == ClientFailure.INVALID_HOST) {
      return error(failed.reason(), "nothing can be received", HostNames.REMEDY);
    }
    if (failed.kind() == ClientFailure.UNTRUSTED) {
      return error(
          "the certificate of " + response.address() + " is not trusted (" + failed.reason() + ")",
          "nothing can be received",
          Phrase.format("check %s", SettingName.TLS_CA));
    }
    if (failed.kind() == ClientFailure.TLS_MISMATCH) {
      return tls.isEnabled()
          ? error(
              "TLS is on, but " + response.address() + " does not support it",
              "nothing can be received",
              Phrase.of(SettingName.TLS.off()))
          : error(
              "TLS is off, but " + response.address() + " requires TLS or is not a gRPC port",
              "nothing can be received",
              Phrase.format("%s, or %s HOST:8081", SettingName.TLS, SettingName.ENDPOINTS));
    }
    String what = "no RocketMQ proxy at " + response.address() + " (" + failed.reason() + ")";
    Phrase remedy =
        Phrase.format(
            "start the proxy, or check %s and %s", SettingName.ENDPOINTS, SettingName.TLS);
    return anyReachable
        ? warning(what, "the other proxies take its load", remedy)
        : Finding.unreachable(name(), what, "nothing can be received", remedy);
  }
}
