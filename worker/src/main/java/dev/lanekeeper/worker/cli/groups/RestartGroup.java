package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.CommonOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Starts the sequence of a group again, after its producer has reused the group's name. */
@Command(
    name = "restart",
    description = {
      "Start a group's sequence numbers again, and apply the messages that it has kept.",
      "",
      "Use this command if a producer has reused a group, such as the id of a cart, and counts from the start. Do not use it for old events that were sent again: they would be applied twice."
    },
    footer = {
      "  java -jar worker.jar groups restart cart-17 --reason \"the id was reused\"",
      "  java -jar worker.jar groups restart cart-17 --topic carts --reason reused"
    })
final class RestartGroup implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private Target target = new Target();
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Override
  public Integer call() throws Exception {
    Operator author = operator.operatorWithReason();
    int kept =
        target
            .groupOptions()
            .run(
                database ->
                    new GroupOperations(database.jdbi(), target.groupOptions().hints(spec))
                        .restart(target.key(), author));
    spec.commandLine()
        .getOut()
        .println(
            target.key()
                + " starts again; the workers process its "
                + CountText.of(kept, "held message")
                + " in order");
    return ExitCode.OK.code();
  }
}
