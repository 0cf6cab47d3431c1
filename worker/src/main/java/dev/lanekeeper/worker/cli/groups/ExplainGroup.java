package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.program.CommonOptions;
import dev.lanekeeper.worker.operate.Explanation;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Explains the state of one message group. */
@Command(
    name = "explain",
    description = "Explain why a group is blocked, and show the commands that fix it.",
    footer = {
      "  java -jar worker.jar groups explain order-17",
      "  java -jar worker.jar groups explain order-17 --topic orders --group shop"
    })
final class ExplainGroup implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private Target target = new Target();

  @Override
  public Integer call() throws Exception {
    spec.commandLine()
        .getOut()
        .println(Explanation.of(ShowGroup.read(spec, target), target.groupOptions().hints(spec)));
    return ExitCode.OK.code();
  }
}
