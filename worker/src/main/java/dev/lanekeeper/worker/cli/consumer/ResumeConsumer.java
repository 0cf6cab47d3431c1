package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.program.CommonOptions;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.cli.groups.OperatorOptions;
import dev.lanekeeper.worker.operate.ConsumerOperations;
import dev.lanekeeper.worker.operate.ConsumerStatus;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Ends the pause of a consumer group. */
@Command(
    name = "resume",
    description = "Let all workers of a paused consumer group continue.",
    footer = {
      "  java -jar worker.jar resume",
      "  java -jar worker.jar resume --group shop --reason \"update is done\""
    })
public final class ResumeConsumer implements Callable<Integer> {

  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private ConsumerSelection selection = new ConsumerSelection();
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Override
  public Integer call() throws Exception {
    return selection.run(
        database -> {
          ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
          List<String> names = selection.names(consumers);
          for (ConsumerStatus status : consumers.statuses(names)) {
            if (!selection.isAll() || status.pause().isPresent()) {
              consumers.resume(status.consumerGroup(), operator.operator());
            }
          }
          selection.print(database, consumers.statuses(names), output.format());
          return ExitCode.OK.code();
        });
  }
}
