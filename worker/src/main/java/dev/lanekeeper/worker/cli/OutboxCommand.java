package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.ProgramCommand;
import picocli.CommandLine.Command;

/** The commands for an application's outbox. */
@Command(
    name = "outbox",
    description = "Repair the outbox of a restored database.",
    footer = {
      "  java -jar worker.jar outbox --help",
      "  java -jar worker.jar outbox resync --help"
    },
    subcommands = ResyncOutbox.class)
final class OutboxCommand extends ProgramCommand {

  @Override
  public Integer call() {
    throw new ProgramException(
        ExitCode.USAGE, "no command given; begin with: worker.jar outbox resync --help");
  }
}
