package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.program.CommonOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Resumes one group. */
@Command(
    name = "resume",
    description = "Resume a paused group, starting with its held messages.",
    footer = {
      "  java -jar worker.jar groups resume order-17",
      "  java -jar worker.jar groups resume order-17 --reason \"prices are correct\""
    })
final class ResumeGroup implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private Target target = new Target();
  @Mixin private OperatorOptions operator = new OperatorOptions();

  @Override
  public Integer call() throws Exception {
    target
        .groupOptions()
        .run(
            database -> {
              new GroupOperations(database.jdbi()).resume(target.key(), operator.operator());
              return true;
            });
    spec.commandLine()
        .getOut()
        .println(target.key() + " continues; the workers process its held messages in order");
    return ExitCode.OK.code();
  }
}
