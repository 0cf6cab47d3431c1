package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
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
      "The message becomes a dead letter. If the group is parked because of a gap, it continues without the missing messages. For a message that is retried without a limit, pause its group first. That group stays paused."
    },
    footer = {
      "  java -jar worker.jar groups skip-head order-17 --reason duplicate",
      "  java -jar worker.jar groups skip-head --error-like \"no currency\" --reason test"
    })
final class SkipHead extends ProgramCommand {
  @Mixin private Selection selection = new Selection();
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private HeadOptions head = new HeadOptions();

  @Option(
      names = "--all-conflicts",
      fallbackValue = "true",
      description = "Skip all conflicts of the group, such as old events that were sent again.")
  private boolean allConflicts;

  @Override
  public Integer call() throws Exception {
    return selection.execute(
        spec,
        expected -> new SkipHeadAction(expected, allConflicts),
        head.given(),
        operator.operatorWithReason(),
        (key, skipped) -> key + ": " + skipped);
  }
}
