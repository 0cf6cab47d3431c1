package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.output.OutputOptions;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows a consumer group and its workers. */
@Command(
    name = "status",
    description = {
      "Show the state of a consumer group, its workers and its open requests.",
      "",
      "A worker that disappeared without a clean stop is shown as 'lost' for a week."
    },
    footer = {
      "  java -jar worker.jar status --all",
      "  java -jar worker.jar status --group shop --output json"
    })
public final class StatusCommand extends ProgramCommand {

  @Mixin private ConsumerSelection selection = new ConsumerSelection();
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws Exception {
    return selection.read(database -> {
      ConsumerOperations consumers = new ConsumerOperations(database.reading());
      selection.print(database, consumers.statuses(selection.names(database)), output.format());
      return ExitCode.OK.code();
    });
  }
}
