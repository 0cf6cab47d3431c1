package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.OperatorAction;
import dev.lanekeeper.worker.operate.GroupReport;
import dev.lanekeeper.worker.operate.KnownGroups;
import java.util.function.BiFunction;
import picocli.CommandLine.Parameters;

/** A command whose argument is one message group. */
abstract class MessageGroupCommand extends ConsumerGroupCommand {
  @Parameters(
      paramLabel = "GROUP",
      description = "The message group. For a ledger, this is the order ID.")
  private String name = "";

  /** Executes an action on the group, and prints the description of its result. */
  final <R> int execute(
      OperatorAction<R> action, Operator operator, BiFunction<GroupKey, R, String> describe)
      throws Exception {
    return succeed(
        groupOptions.run(database -> {
          GroupKey key = groupOptions.key(database.reading(), name);
          GroupOperations groups = new GroupOperations(database.jdbi(), hints());
          return describe.apply(key, groups.execute(key, action, operator));
        }));
  }

  final GroupReport.Detail detail() throws Exception {
    return read(jdbi -> {
      GroupKey key = groupOptions.key(jdbi, name);
      return new GroupReport(jdbi).show(key).orElseThrow(() -> new KnownGroups(jdbi).unknown(key));
    });
  }
}
