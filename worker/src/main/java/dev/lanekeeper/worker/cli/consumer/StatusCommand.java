package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.program.CommonOptions;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.cli.groups.Session;
import dev.lanekeeper.worker.operate.ConsumerOperations;
import dev.lanekeeper.worker.operate.request.Requests;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows a consumer group and its workers. */
@Command(
    name = "status",
    description = {
      "Show the workers of a consumer group, its open requests, and whether it is paused.",
      "",
      "A worker that disappeared without a clean stop is shown as 'lost' for a week."
    },
    footer = {
      "  java -jar worker.jar status",
      "  java -jar worker.jar status --group shop --output json"
    })
public final class StatusCommand implements Callable<Integer> {
  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private Session session = new Session();
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws Exception {
    return session.read(
        spec,
        database -> {
          StatusView.print(
              spec.commandLine().getOut(),
              new ConsumerOperations(database.reading()).status(session.consumerGroup()),
              new Requests(database, session.consumerGroup()).open(),
              output.format());
          return ExitCode.OK.code();
        });
  }
}
