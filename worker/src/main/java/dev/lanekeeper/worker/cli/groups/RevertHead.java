package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.RevertHeadAction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Restores the original payload of a group's first held message. */
@Command(
    name = "revert-head",
    description = {
      "Undo all corrections of the first message of a parked group.",
      "",
      "The group stays parked."
    },
    footer = {
      "  java -jar worker.jar groups show order-17",
      "  java -jar worker.jar groups revert-head order-17 --reason \"wrong file\""
    })
final class RevertHead extends MessageGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private HeadOptions head = new HeadOptions();

  @Override
  public Integer call() throws Exception {
    return execute(
        new RevertHeadAction(head.expected()),
        operator.operatorWithReason(),
        (key, _) -> "the head of " + key + " has its original payload again");
  }
}
