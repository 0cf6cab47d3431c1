package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.worker.operate.GroupReport;
import dev.lanekeeper.worker.operate.KnownGroups;
import picocli.CommandLine.Parameters;

/** A command whose argument is one message group. */
abstract class MessageGroupCommand extends ConsumerGroupCommand {
  @Parameters(
      paramLabel = "GROUP",
      description = "The message group. For a ledger, this is the order ID.")
  private String name = "";

  final GroupKey key() {
    return groupOptions.key(name);
  }

  final GroupReport.Detail detail() throws Exception {
    return read(
        jdbi ->
            new GroupReport(jdbi)
                .show(key())
                .orElseThrow(() -> new KnownGroups(jdbi).unknown(key())));
  }
}
