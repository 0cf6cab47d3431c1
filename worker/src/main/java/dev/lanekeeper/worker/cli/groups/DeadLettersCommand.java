package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.program.ProgramCommand;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the commands for dead letters. */
@Command(
    name = "dead-letters",
    description = "List, export, replay and discard messages that were given up.",
    footer = {
      "  java -jar worker.jar dead-letters list",
      "  java -jar worker.jar dead-letters export"
    },
    subcommands = {
      ListDeadLetters.class,
      ShowDeadLetter.class,
      ExportDeadLetters.class,
      DiscardDeadLetter.class
    })
public final class DeadLettersCommand extends ProgramCommand {

  private DeadLettersCommand() {}

  /**
   * Creates the command with its subcommands, which can use the given built-in message handlers.
   */
  public static CommandLine commandLine(List<HandlerProvider> builtIn) {
    return new CommandLine(new DeadLettersCommand()).addSubcommand(new ReplayDeadLetters(builtIn));
  }

  @Override
  public Integer call() {
    throw new ProgramException(
        ExitCode.USAGE, "no command given; begin with: worker.jar dead-letters list");
  }
}
