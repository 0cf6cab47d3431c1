package dev.lanekeeper.worker.cli;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.program.ParentCommand;
import dev.lanekeeper.program.Subcommands;
import dev.lanekeeper.program.config.ConfigCommand;
import dev.lanekeeper.program.help.CommandGroups;
import dev.lanekeeper.program.help.Completion;
import dev.lanekeeper.worker.cli.consumer.BrokersCommand;
import dev.lanekeeper.worker.cli.consumer.PauseConsumer;
import dev.lanekeeper.worker.cli.consumer.ResumeConsumer;
import dev.lanekeeper.worker.cli.consumer.RewindConsumer;
import dev.lanekeeper.worker.cli.consumer.StatusCommand;
import dev.lanekeeper.worker.cli.consumer.StopRequest;
import dev.lanekeeper.worker.cli.consumer.TopicsCommand;
import dev.lanekeeper.worker.cli.groups.DeadLettersCommand;
import dev.lanekeeper.worker.cli.groups.EffectsCommand;
import dev.lanekeeper.worker.cli.groups.FindCommand;
import dev.lanekeeper.worker.cli.groups.GroupsCommand;
import dev.lanekeeper.worker.cli.groups.HistoryCommand;
import dev.lanekeeper.worker.cli.top.TopCommand;
import dev.lanekeeper.worker.handler.ledger.LedgerProvider;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The worker's commands. */
@Command(
    name = "worker.jar",
    description = "Process the messages of each message group once and in order.",
    footer = {
      "  java -jar worker.jar run --handler Shop.java --topic shop --group shop \\",
      "      --dedup-key key",
      "  java -jar worker.jar run --help"
    })
@CommandGroups({
  @CommandGroups.Group(
      title = "Run",
      commands = {"run", "doctor", "migrate", "pause", "resume"}),
  @CommandGroups.Group(
      title = "Inspect",
      commands = {"console", "status", "top", "find", "history", "verify", "orders", "config"}),
  @CommandGroups.Group(
      title = "Repair",
      commands = {
        "groups",
        "dead-letters",
        "effects",
        "stop-request",
        "rewind",
        "outbox",
        "brokers",
        "topics"
      })
})
public final class WorkerCommand extends ParentCommand {

  private WorkerCommand() {
    super("begin with: worker.jar run --help");
  }

  /**
   * Builds the worker's picocli command line. If the first argument names a subcommand, only that
   * subcommand is built.
   *
   * @param ledger the built-in handler for ledger records
   */
  public static CommandLine commandLine(MessageHandler ledger, String... arguments) {
    return commandLine(ledger, StopSignal::install, arguments);
  }

  /**
   * Builds the command line of a worker that shares its JVM, and so cannot use its signals.
   *
   * @param stopSource connects a running worker to the source of its stop request
   */
  public static CommandLine commandLine(
      MessageHandler ledger, Consumer<StopSignal> stopSource, String... arguments) {
    List<HandlerProvider> builtIn = List.of(new LedgerProvider(ledger));
    return new Subcommands()
        .add("run", () -> new RunCommand(builtIn, stopSource))
        .add("doctor", () -> new DoctorCommand(builtIn))
        .add("migrate", MigrateCommand::new)
        .add("console", () -> new ConsoleCommand(builtIn))
        .add("status", StatusCommand::new)
        .add("stop-request", StopRequest::new)
        .add("top", TopCommand::new)
        .add("pause", PauseConsumer::new)
        .add("resume", ResumeConsumer::new)
        .add("rewind", RewindConsumer::new)
        .add("outbox", OutboxCommand::new)
        .add("brokers", BrokersCommand::new)
        .add("topics", TopicsCommand::new)
        .add("groups", () -> GroupsCommand.commandLine(builtIn))
        .add("dead-letters", () -> DeadLettersCommand.commandLine(builtIn))
        .add("effects", () -> EffectsCommand.commandLine(builtIn))
        .add("find", FindCommand::new)
        .add("history", HistoryCommand::new)
        .add("verify", VerifyCommand::new)
        .add("orders", OrdersCommand::new)
        .add(
            "config",
            () -> ConfigCommand.commandLine("worker.jar", new RunCommand(builtIn, stopSource)))
        .of(new WorkerCommand(), arguments)
        .addSubcommand(Completion.commandLine("worker.jar"));
  }
}
