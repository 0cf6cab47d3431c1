package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.RestartAction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Starts the sequence of a group again, after its producer has reused the group's name. */
@Command(
    name = "restart",
    description = {
      "Start a group's sequence numbers again, and apply the messages that it has kept.",
      "",
      "Use this command if a producer has reused a group, such as the id of a cart, and counts from the start. Do not use it for old events that were sent again: those that the inbox has forgotten would be applied twice."
    },
    footer = {
      "  java -jar worker.jar groups restart cart-17 --reason \"the id was reused\"",
      "  java -jar worker.jar groups restart cart-17 --topic carts --reason reused"
    })
final class RestartGroup extends MessageGroupCommand {

  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Override
  public Integer call() throws Exception {
    return execute(
        new RestartAction(ExpectedHead.ANY),
        operator.operatorWithReason(),
        (key, kept) ->
            key
                + " starts again; the workers process its "
                + CountText.of(kept, "held message")
                + " in order");
  }
}
