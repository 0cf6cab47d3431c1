package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.CommonOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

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
final class RevertHead implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private Target target = new Target();
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Override
  public Integer call() throws Exception {
    Operator author = operator.operatorWithReason();
    ConsumerGroupOptions groupOptions = target.groupOptions();
    return groupOptions.run(
        database -> {
          new GroupOperations(database.jdbi(), groupOptions.hints(spec))
              .revertHead(target.key(), author);
          spec.commandLine()
              .getOut()
              .println("the head of " + target.key() + " has its original payload again");
          return ExitCode.OK.code();
        });
  }
}
