package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.store.GroupKey;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** A picocli mixin that selects the message group on which a command acts. */
final class Target {
  @Mixin private ConsumerGroupOptions groupOptions = new ConsumerGroupOptions();

  @Parameters(
      paramLabel = "GROUP",
      description = "The message group. For a ledger, this is the order ID.")
  private String name = "";

  ConsumerGroupOptions groupOptions() {
    return groupOptions;
  }

  String name() {
    return name;
  }

  GroupKey key() {
    return groupOptions.key(name);
  }
}
