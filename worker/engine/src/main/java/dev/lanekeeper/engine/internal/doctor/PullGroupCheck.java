package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.BrokerConfig;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.ClusterReader;
import dev.lanekeeper.core.config.CoreSettings;
import java.io.IOException;
import java.util.List;

/**
 * Checks that each broker of the topic has the consumer group, or creates it. Pull mode needs no
 * settings of the group.
 *
 * @param group the group's name at the brokers
 */
record PullGroupCheck(ClusterReader cluster, String group) implements Check {
  private static final String WHY =
      "a broker that neither has nor creates the group delivers nothing";

  @Override
  public String name() {
    return "consumer group";
  }

  @Override
  public List<Finding> examine() {
    try {
      return cluster.read().stream()
          .filter(ClusterReader.Member::hasTopic)
          .map(this::examine)
          .toList();
    } catch (IOException failure) {
      return List.of(unknown(failure, BrokerRight.LIST_GROUPS));
    }
  }

  private Finding examine(ClusterReader.Member broker) {
    String place = "broker " + broker.name() + " (version " + broker.version() + ")";
    if (broker.group().isPresent()) {
      return Finding.ok(name(), "'" + group + "' exists on " + place);
    }
    try {
      BrokerConfig config = cluster.configByBroker().get(broker.name());
      return config != null && config.createsGroups()
          ? Finding.ok(name(), "'" + group + "' is new; " + place + " will create it")
          : Finding.error(
              name(),
              "consumer group '" + group + "' does not exist on " + place,
              "nothing can be received from that broker",
              Mqadmin.orderlyGroup(group));
    } catch (IOException failure) {
      return unknown(failure, BrokerRight.READ_SETTINGS);
    }
  }

  private Finding unknown(IOException failure, BrokerRight needed) {
    return Brokers.lacksRight(failure)
        ? needed.missingFor(this, WHY)
        : note(
            "not known: " + failure.getMessage(),
            WHY,
            Phrase.format("check the brokers, and %s", CoreSettings.NAME_SERVER));
  }
}
