package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.engine.internal.operate.request.ItemResult;
import dev.lanekeeper.engine.internal.operate.request.Request;
import dev.lanekeeper.engine.internal.operate.request.RequestItem;
import dev.lanekeeper.engine.internal.operate.request.RequestProgress;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.database.Database;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Mixin;

/** A command whose request a running worker executes, or else this process with its own handler. */
abstract class RequestCommand extends ConsumerGroupCommand {
  private final List<HandlerProvider> builtIn;
  private final HandlerPrompt prompt = new HandlerPrompt();

  /** After a signal, these delay the exit until the command has printed its results. */
  private final List<ForegroundRequest> submitted = new ArrayList<>();

  @Mixin OperatorOptions operator = new OperatorOptions();
  @Mixin private LocalHandlerOptions local = new LocalHandlerOptions();

  RequestCommand(List<HandlerProvider> builtIn) {
    this.builtIn = builtIn;
  }

  @Override
  public Integer call() throws Exception {
    try (LocalHandler handler = new LocalHandler(spec, local, builtIn)) {
      return groupOptions.run(database -> {
        try {
          return run(database, handler);
        } finally {
          submitted.forEach(ForegroundRequest::close);
        }
      });
    }
  }

  /**
   * Submits a request for each topic of the items, one after the other, and waits for it. Stops
   * after a request that has not run to its end.
   *
   * @param newRequest creates a request with a new id
   * @return the end of each submitted request
   */
  List<RequestProgress> submit(
      Database database,
      LocalHandler handler,
      Supplier<Request> newRequest,
      List<RequestItem> items,
      Consumer<ItemResult> listener)
      throws InterruptedException {
    Map<String, List<RequestItem>> itemsByName =
        items.stream()
            .collect(
                Collectors.groupingBy(
                    item -> item.group().consumerGroup(), LinkedHashMap::new, Collectors.toList()));
    List<RequestProgress> ends = new ArrayList<>();
    for (Map.Entry<String, List<RequestItem>> part : itemsByName.entrySet()) {
      ForegroundRequest foreground =
          new ForegroundRequest(
              handler.newClient(database, part.getKey(), prompt::confirm),
              newRequest.get(),
              prompt);
      submitted.add(foreground);
      RequestProgress end = foreground.run(part.getValue(), listener);
      ends.add(end);
      if (end.state() != RequestProgress.State.DONE) {
        break;
      }
    }
    return ends;
  }

  /** Returns the exit code of the last request that has failed, if any. */
  static ExitCode exitCode(List<RequestProgress> ends) {
    return ends.stream()
        .map(ForegroundRequest::exitCode)
        .reduce(ExitCode.OK, (earlier, later) -> later == ExitCode.OK ? earlier : later);
  }

  /** Submits the request, waits for it, and returns the exit code. */
  abstract Integer run(Database database, LocalHandler handler) throws Exception;
}
