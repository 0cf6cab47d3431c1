package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.admin.BrokerDurability;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.ClusterReader;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Checks that confirmed messages survive a crash of a broker's machine. Reports nothing about a
 * broker that it cannot reach or judge.
 */
record BrokerDurabilityCheck(CheckContext context) implements Check {

  @Override
  public String name() {
    return "broker durability";
  }

  @Override
  public List<Finding> examine() {
    return context.nameServers().map(this::queryBrokers).orElse(List.of());
  }

  private List<Finding> queryBrokers(NameServers nameServers) {
    try {
      return new ClusterReader(nameServers, context.topic(), context.consumerGroup())
          .configByBroker().entrySet().stream()
              .flatMap(broker ->
                  evaluate("broker " + broker.getKey(), broker.getValue().durability()).stream())
              .toList();
    } catch (IOException failure) {
      // RetentionCheck reports other failures.
      return Brokers.lacksRight(failure)
          ? List.of(
              BrokerRight.READ_SETTINGS.missingFor(
                  this, "a crash of a broker's machine may lose confirmed messages"))
          : List.of();
    }
  }

  Optional<Finding> evaluate(String broker, BrokerDurability durability) {
    return switch (durability) {
      case FLUSHED -> Optional.of(ok(broker + " flushes each message before it confirms it"));
      case REPLICATED ->
          Optional.of(ok(broker + " waits for its replicas before it confirms a message"));
      case IN_MEMORY ->
          Optional.of(
              warning(
                  broker + " neither flushes nor replicates synchronously",
                  "a crash of its machine loses confirmed messages, and simple and push mode can then skip new ones without a report",
                  "set flushDiskType=SYNC_FLUSH in broker.conf, then restart the broker. With DLedger, or if a replica can take over, let it wait for a replica instead; see ops/rocketmq.md#crashes"));
      case LOST_IN_FAILOVER ->
          Optional.of(
              warning(
                  broker + " is in controller mode, and does not wait for all in-sync replicas",
                  "a failover can lose confirmed messages, and simple and push mode can then skip new ones without a report",
                  "set allAckInSyncStateSet=true in broker.conf of each member, then restart them; see ops/rocketmq.md#crashes"));
      case UNKNOWN -> Optional.empty();
    };
  }
}
