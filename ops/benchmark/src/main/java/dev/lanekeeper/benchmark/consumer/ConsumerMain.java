package dev.lanekeeper.benchmark.consumer;

import dev.lanekeeper.api.BatchHandler;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.program.Program;
import dev.lanekeeper.worker.cli.WorkerCommand;
import java.util.ArrayList;
import java.util.List;

/** The entry point of a consumer process, which exits when the benchmark process does. */
public final class ConsumerMain {
  private ConsumerMain() {}

  public static void main(String[] arguments) throws Exception {
    ProcessHandle benchmark = ProcessHandle.current().parent().orElseThrow();
    var _ = benchmark.onExit().thenRun(() -> Runtime.getRuntime().halt(1));
    ConsumerSettings settings = ConsumerSettings.ofArgument(arguments[0]);
    CommitLog commits = CommitLog.open(settings.commitLog());
    MessageHandler handler = new PlainEventHandler(commits, settings.delaySwitch());
    switch (settings.subject()) {
      case B ->
          OrderedListener.start(
              settings.endpoints(),
              settings.topic(),
              settings.topic(),
              settings.concurrency(),
              new HandWrittenTransaction(settings, handler)::handle);
      case F ->
          FifoListener.start(
              settings.endpoints(),
              settings.topic(),
              settings.topic(),
              settings.concurrency(),
              new HandWrittenTransaction(settings, handler)::handle);
      case D, E, P, PULL_SHARED -> runWorker(handler, settings);
      case PULL_BATCH -> runWorker(inBatches(handler), settings);
    }
  }

  private static BatchHandler inBatches(MessageHandler handler) {
    return (messages, handle) -> {
      for (var message : messages) {
        handler.handle(message, handle);
      }
    };
  }

  private static void runWorker(MessageHandler handler, ConsumerSettings settings) {
    System.exit(
        Program.ofThisProcess().run(WorkerCommand.commandLine(handler), workerArguments(settings)));
  }

  private static String[] workerArguments(ConsumerSettings settings) {
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "run",
                "--handler=ledger",
                "--http-port=0",
                (settings.subject().pulls() ? "--name-server=" : "--endpoints=")
                    + settings.endpoints(),
                "--topic=" + settings.topic(),
                "--group=" + settings.topic(),
                "--db=" + settings.databaseUrl(),
                "--concurrency=" + settings.concurrency()));
    arguments.addAll(settings.workerOptions());
    arguments.addAll(settings.subject().workerOptions());
    return arguments.toArray(String[]::new);
  }
}
