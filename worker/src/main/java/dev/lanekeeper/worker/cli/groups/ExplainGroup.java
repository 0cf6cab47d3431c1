package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.worker.operate.Explanation;
import picocli.CommandLine.Command;

/** Explains the state of one message group. */
@Command(
    name = "explain",
    description = "Explain why a group is blocked, and show the commands that fix it.",
    footer = {
      "  java -jar worker.jar groups explain order-17",
      "  java -jar worker.jar groups explain order-17 --topic orders --group shop"
    })
final class ExplainGroup extends MessageGroupCommand {

  @Override
  public Integer call() throws Exception {
    return succeed(Explanation.of(detail(), hints()));
  }
}
