package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.StateAction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lets a message group that has ended accept messages again. */
@Command(
    name = "reopen",
    description = "Accept messages again for a group that has ended.",
    footer = {
      "  java -jar worker.jar groups reopen order-17",
      "  java -jar worker.jar groups reopen order-17 --reason \"closed by mistake\""
    })
final class ReopenGroup extends MessageGroupCommand {
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Override
  public Integer call() throws Exception {
    return execute(StateAction.REOPEN, operator.operator(), (key, _) -> key + " is open again");
  }
}
