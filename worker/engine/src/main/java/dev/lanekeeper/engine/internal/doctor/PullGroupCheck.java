package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.core.admin.ClusterReader;
import java.io.IOException;
import java.util.List;

/**
 * Checks that each broker of the topic has the consumer group, or creates it. Pull mode needs no
 * settings of the group.
 *
 * @param group the group's name at the brokers
 */
record PullGroupCheck(ClusterReader cluster, String group) implements Check {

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
      return List.of(
          Finding.note(
              name(),
              "not known: " + failure.getMessage(),
              "a broker that neither has nor creates the group delivers nothing",
              "run doctor as a user who may read the brokers' settings"));
    }
  }

  private Finding examine(ClusterReader.Member broker) {
    String place = "broker " + broker.name() + " (version " + broker.config().version() + ")";
    if (broker.group().isPresent()) {
      return Finding.ok(name(), "'" + group + "' exists on " + place);
    }
    return broker.config().createsGroups()
        ? Finding.ok(name(), "'" + group + "' is new; " + place + " will create it")
        : Finding.error(
            name(),
            "consumer group '" + group + "' does not exist on " + place,
            "nothing can be received from that broker",
            Mqadmin.orderlyGroup(group));
  }
}
