package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.engine.internal.operate.StateAction;
import dev.lanekeeper.program.ProgramCommand;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Pauses groups. */
@Command(
    name = "pause",
    description = {
      "Hold all messages of a group until you resume it.",
      "",
      "A parked group can be paused too. No redrive touches it then."
    },
    footer = {
      "  java -jar worker.jar groups pause order-17 --reason \"wrong prices\"",
      "  java -jar worker.jar groups pause --error-like \"no currency\" --reason audit"
    })
final class PauseGroup extends ProgramCommand {
  @Mixin private Selection selection = new Selection();
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Override
  public Integer call() throws Exception {
    return selection.execute(
        spec,
        StateAction.PAUSE::expecting,
        Optional.empty(),
        operator.operatorWithReason(),
        (key, _) -> key + " is paused; new messages are held");
  }
}
