package dev.lanekeeper.worker.cli;

import dev.lanekeeper.program.ParentCommand;
import picocli.CommandLine.Command;

/** The commands for an application's outbox. */
@Command(
    name = "outbox",
    description = "Repair the outbox of a restored database.",
    footer = {
      "  java -jar worker.jar outbox --help",
      "  java -jar worker.jar outbox resync --help"
    },
    subcommands = {ResyncOutbox.class, CompareOutbox.class})
final class OutboxCommand extends ParentCommand {

  OutboxCommand() {
    super("begin with: worker.jar outbox resync --help");
  }
}
