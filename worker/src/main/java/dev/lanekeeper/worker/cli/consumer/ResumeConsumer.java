package dev.lanekeeper.worker.cli.consumer;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.ConsumerStatus;
import dev.lanekeeper.engine.internal.operate.LossDecision;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.worker.cli.groups.OperatorOptions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Ends the pause of a consumer group. */
@Command(
    name = "resume",
    description = "Let all workers of a paused consumer group continue.",
    footer = {
      "  java -jar worker.jar resume",
      "  java -jar worker.jar resume --group shop --reason \"update is done\""
    })
public final class ResumeConsumer extends ProgramCommand {

  @Mixin private ConsumerSelection selection = new ConsumerSelection();
  @Mixin private OperatorOptions operator = new OperatorOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  @Option(
      names = "--offsets-reset",
      fallbackValue = "true",
      description =
          "Continue after lost commits, because you have reset the offsets with another tool. The workers pause again if messages are still missing.")
  private boolean offsetsReset;

  @Option(
      names = "--accept-loss",
      fallbackValue = "true",
      description =
          "Continue after lost commits without their messages. This gives up the recovery point, and needs --reason.")
  private boolean acceptLoss;

  @Override
  public Integer call() throws Exception {
    LossDecision decision = decision();
    Operator author = acceptLoss ? operator.operatorWithReason() : operator.operator();
    return selection.run(database -> {
      ConsumerOperations consumers = new ConsumerOperations(database.jdbi());
      List<String> names = selection.names(database);
      List<ConsumerStatus> statuses = consumers.statuses(names);
      // If none of a group's topics is paused, resuming the first one reports that.
      boolean mustResume =
          !selection.isAll() && statuses.stream().allMatch(status -> status.pause().isEmpty());
      for (ConsumerStatus status : statuses) {
        if (mustResume || status.pause().isPresent()) {
          consumers.resume(status.consumerGroup(), author, decision);
        }
      }
      selection.print(database, consumers.statuses(names), output.format());
      return ExitCode.OK.code();
    });
  }

  private LossDecision decision() {
    if (acceptLoss && offsetsReset) {
      throw new ProgramException(
          ErrorCategory.USAGE, "use either --offsets-reset or --accept-loss");
    }
    if (acceptLoss) {
      return LossDecision.ACCEPT;
    }
    return offsetsReset ? LossDecision.OFFSETS_RESET : LossDecision.NONE;
  }
}
