package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.program.database.Database;
import java.util.List;
import picocli.CommandLine.Mixin;

/** A command whose request a running worker executes, or else this process with its own handler. */
abstract class RequestCommand extends ConsumerGroupCommand {
  private final List<HandlerProvider> builtIn;

  @Mixin OperatorOptions operator = new OperatorOptions();
  @Mixin private LocalHandlerOptions local = new LocalHandlerOptions();

  RequestCommand(List<HandlerProvider> builtIn) {
    this.builtIn = builtIn;
  }

  @Override
  public Integer call() throws Exception {
    try (LocalHandler handler = new LocalHandler(spec, local, builtIn)) {
      return groupOptions.run(database -> run(database, handler));
    }
  }

  /** Submits the request, waits for it, and returns the exit code. */
  abstract Integer run(Database database, LocalHandler handler) throws Exception;
}
