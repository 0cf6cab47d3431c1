package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.StateAction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Resumes one group. */
@Command(
    name = "resume",
    description = "Resume a paused group, starting with its held messages.",
    footer = {
      "  java -jar worker.jar groups resume order-17",
      "  java -jar worker.jar groups resume order-17 --reason \"prices are correct\""
    })
final class ResumeGroup extends MessageGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Override
  public Integer call() throws Exception {
    return execute(
        StateAction.RESUME,
        operator.operator(),
        (key, state) -> key + StateAction.describeResume(state));
  }
}
