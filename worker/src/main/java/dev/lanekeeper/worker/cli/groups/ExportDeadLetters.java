package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.program.CommonOptions;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Exports dead letters as JSON Lines. */
@Command(
    name = "export",
    description = "Write all dead letters to standard output, one JSON object per line.",
    footer = {
      "  java -jar worker.jar dead-letters export",
      "  java -jar worker.jar dead-letters export --group shop"
    })
final class ExportDeadLetters implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private ConsumerGroupOptions groupOptions = new ConsumerGroupOptions();

  @Override
  public Integer call() throws Exception {
    groupOptions
        .read(
            spec,
            database -> new DeadLetters(database.reading()).list(groupOptions.consumerGroup()))
        .forEach(letter -> spec.commandLine().getOut().println(DeadLetterJson.of(letter)));
    return ExitCode.OK.code();
  }
}
