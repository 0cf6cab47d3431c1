package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.program.ParentCommand;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The parent of the commands for effects, which are handlers' calls to other services. */
@Command(
    name = "effects",
    description = {
      "List and resolve effects outside the database.",
      "",
      "After a crash or a lost response, it can be unknown whether a call happened. Every decision is recorded with its author and reason."
    },
    footer = {"  java -jar worker.jar effects list", "  java -jar worker.jar effects reconcile"},
    subcommands = {ListEffects.class, ShowEffect.class, ResolveEffect.class})
public final class EffectsCommand extends ParentCommand {

  private EffectsCommand() {
    super("begin with: worker.jar effects list");
  }

  /**
   * Creates the command with its subcommands, which can use the given built-in message handlers.
   */
  public static CommandLine commandLine(List<HandlerProvider> builtIn) {
    return new CommandLine(new EffectsCommand()).addSubcommand(new ReconcileEffects(builtIn));
  }
}
