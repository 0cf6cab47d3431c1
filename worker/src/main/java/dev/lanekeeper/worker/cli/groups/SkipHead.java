package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.ProgramCommand;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Continues parked groups by skipping the first held message of each. */
@Command(
    name = "skip-head",
    description = {
      "Continue a parked group without its first message.",
      "",
      "The message becomes a dead letter. If the group is parked because of a gap, it continues without the missing messages."
    },
    footer = {
      "  java -jar worker.jar groups skip-head order-17 --reason duplicate",
      "  java -jar worker.jar groups skip-head --error-like \"no currency\" --reason test"
    })
final class SkipHead extends ProgramCommand {
  @Mixin private Selection selection = new Selection();
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Option(
      names = "--all-conflicts",
      fallbackValue = "true",
      description = "Skip all conflicts of the group, such as old events that were sent again.")
  private boolean allConflicts;

  @Override
  public Integer call() throws Exception {
    Operator author = operator.operatorWithReason();
    return selection.change(
        spec,
        (database, key) -> {
          GroupOperations groups =
              new GroupOperations(database.jdbi(), selection.groupOptions().hints(spec));
          return key
              + ": "
              + (allConflicts ? groups.skipConflicts(key, author) : groups.skipHead(key, author));
        },
        (groups, selected) ->
            allConflicts
                ? groups.skipConflicts(selected, author)
                : groups.skipHeads(selected, author));
  }
}
