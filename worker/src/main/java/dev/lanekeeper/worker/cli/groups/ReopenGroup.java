package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.program.CommonOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Lets a message group that has ended accept messages again. */
@Command(
    name = "reopen",
    description = "Accept messages again for a group that has ended.",
    footer = {
      "  java -jar worker.jar groups reopen order-17",
      "  java -jar worker.jar groups reopen order-17 --reason \"closed by mistake\""
    })
final class ReopenGroup implements Callable<Integer> {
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
              new GroupOperations(database.jdbi()).reopen(target.key(), operator.operator());
              return true;
            });
    spec.commandLine().getOut().println(target.key() + " is open again");
    return ExitCode.OK.code();
  }
}
