package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.receive.PullClient;
import java.util.List;
import java.util.Set;

/**
 * Checks that the brokers accept a worker in pull mode, and reports the consumers of its group that
 * are not workers.
 */
record PullConsumersCheck(ClusterReader cluster, boolean hasCredentials) implements Check {

  private static final String CREDENTIALS = "credentials";

  @Override
  public String name() {
    return "consumers";
  }

  @Override
  public List<Finding> examine() {
    return switch (cluster.consumers()) {
      case ProbeResult.Success(Set<String> clientIds) ->
          List.of(
              Finding.ok(
                  CREDENTIALS,
                  hasCredentials ? "not refused" : "none are set, and none are required"),
              describe(clientIds));
      case ProbeResult.Failed<Set<String>> failure -> List.of(failed(failure));
    };
  }

  private Finding describe(Set<String> clientIds) {
    List<String> others = clientIds.stream().filter(id -> !PullClient.isWorker(id)).toList();
    return others.isEmpty()
        ? Finding.ok(name(), "the group has no consumers other than workers")
        : Finding.note(
            name(),
            "the group also has "
                + CountText.of(others.size(), "other consumer")
                + ": "
                + String.join(", ", others),
            "until they stop, workers defer no messages, and detect fewer lost commits",
            "finish the takeover; see worker/docs/takeover.md#in-pull-mode");
  }

  private Finding failed(ProbeResult.Failed<Set<String>> failed) {
    if (failed.kind() != ClientFailure.UNAUTHORIZED) {
      return Finding.warning(
          name(),
          "not known: " + failed.reason(),
          "in pull mode, a worker connects to each broker itself",
          "start the broker, or give it an address that workers can reach (brokerIP1)");
    }
    return Finding.error(
        CREDENTIALS,
        hasCredentials
            ? "the brokers refuse these credentials"
            : "the brokers require credentials, and none are set",
        "nothing can be received",
        Phrase.format(
            "set %s and %s to a user with the right Sub on the topic and the consumer group",
            SettingName.ACCESS_KEY, SettingName.SECRET_KEY));
  }
}
