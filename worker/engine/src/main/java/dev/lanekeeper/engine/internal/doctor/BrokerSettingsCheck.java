package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.EmptyReceiveBackoff;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.admin.BrokerConfig;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.ClusterReader;
import java.io.IOException;
import java.util.List;

/** Reports the version of each of the topic's brokers, and settings with known problems. */
record BrokerSettingsCheck(CheckContext context) implements Check {

  @Override
  public String name() {
    return "cluster";
  }

  @Override
  public List<Finding> examine() {
    return context.nameServers().map(this::queryBrokers).orElse(List.of());
  }

  private List<Finding> queryBrokers(NameServers nameServers) {
    try {
      return new ClusterReader(nameServers, context.topic(), context.consumerGroup())
          .configByBroker().entrySet().stream()
              .map(broker -> evaluate(broker.getKey(), broker.getValue()))
              .toList();
    } catch (IOException failure) {
      // ClusterCheck reports other failures.
      return Brokers.lacksRight(failure)
          ? List.of(
              BrokerRight.READ_SETTINGS.missingFor(
                  this, "rewind needs useServerSideResetOffset=true"))
          : List.of();
    }
  }

  Finding evaluate(String broker, BrokerConfig config) {
    String version = "broker " + broker + " has version " + config.version();
    if (config.authorizes() && config.version().startsWith("5.3.")) {
      // With authorization enabled, receive calls return nothing on RocketMQ 5.3.3. For other 5.3.x
      // versions this bug was reported but not reproduced, so they only get a warning.
      return new Finding(
          name(),
          config.version().equals("5.3.3") ? Severity.ERROR : Severity.WARNING,
          version + " and authorizationEnabled=true",
          EmptyReceiveBackoff.KNOWN_CAUSE,
          EmptyReceiveBackoff.REMEDY);
    }
    if (!config.resetsOffsets()) {
      return warning(
          version + " and useServerSideResetOffset=false",
          "rewind cannot reset its offsets",
          "set useServerSideResetOffset=true at every broker");
    }
    return ok(version);
  }
}
