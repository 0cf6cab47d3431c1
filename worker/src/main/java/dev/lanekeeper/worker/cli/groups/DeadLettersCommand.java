package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.program.ParentCommand;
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
public final class DeadLettersCommand extends ParentCommand {

  private DeadLettersCommand() {
    super("begin with: worker.jar dead-letters list");
  }

  /**
   * Creates the command with its subcommands, which can use the given built-in message handlers.
   */
  public static CommandLine commandLine(List<HandlerProvider> builtIn) {
    return new CommandLine(new DeadLettersCommand()).addSubcommand(new ReplayDeadLetters(builtIn));
  }
}
