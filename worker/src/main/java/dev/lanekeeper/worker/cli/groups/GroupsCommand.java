package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.program.ParentCommand;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the commands for message groups. */
@Command(
    name = "groups",
    description = {
      "List, explain and repair message groups.",
      "",
      "You can use these commands while workers are running, and from any machine that reaches the database. Every change is recorded with its author and reason."
    },
    footer = {
      "  java -jar worker.jar groups list",
      "  java -jar worker.jar groups explain order-17"
    },
    subcommands = {
      ListGroups.class,
      ShowGroup.class,
      ExplainGroup.class,
      PauseGroup.class,
      ResumeGroup.class,
      SkipHead.class,
      ReplaceHead.class,
      ReplaceHeads.class,
      RevertHead.class,
      AcceptHead.class,
      ReopenGroup.class,
      RestartGroup.class
    })
public final class GroupsCommand extends ParentCommand {

  private GroupsCommand() {
    super("begin with: worker.jar groups list");
  }

  /**
   * Creates the command with its subcommands, which can use the given built-in message handlers.
   */
  public static CommandLine commandLine(List<HandlerProvider> builtIn) {
    return new CommandLine(new GroupsCommand()).addSubcommand(new RedriveGroups(builtIn));
  }
}
