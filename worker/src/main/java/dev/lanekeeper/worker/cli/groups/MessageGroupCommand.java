package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.worker.operate.GroupReport;
import dev.lanekeeper.worker.operate.KnownGroups;
import java.util.function.BiFunction;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine.Parameters;

/** A command whose argument is one message group. */
abstract class MessageGroupCommand extends ConsumerGroupCommand {
  @Parameters(
      paramLabel = "GROUP",
      description = "The message group. For a ledger, this is the order ID.")
  private String name = "";

  /** Changes the group, and prints the result that the change returns. */
  final int changeGroup(BiFunction<Jdbi, GroupKey, String> change) throws Exception {
    return succeed(
        groupOptions.run(
            database -> change.apply(database.jdbi(), groupOptions.key(database.reading(), name))));
  }

  final GroupReport.Detail detail() throws Exception {
    return read(
        jdbi -> {
          GroupKey key = groupOptions.key(jdbi, name);
          return new GroupReport(jdbi)
              .show(key)
              .orElseThrow(() -> new KnownGroups(jdbi).unknown(key));
        });
  }
}
