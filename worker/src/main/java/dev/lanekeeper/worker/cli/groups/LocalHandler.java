package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.OpenDecisions;
import dev.lanekeeper.common.settings.SettingLine;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.consumer.WorkerSettings;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.message.Decoder;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.Processing;
import dev.lanekeeper.core.process.ProcessingScope;
import dev.lanekeeper.core.process.SuspectSlot;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.core.telemetry.ProcessEvents;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.outbox.JdbcOutbox;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.config.TimeZoneDecision;
import dev.lanekeeper.worker.config.TopicSettings;
import dev.lanekeeper.worker.handler.Handlers;
import dev.lanekeeper.worker.handler.TopicHandlers;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Model.CommandSpec;

/**
 * The message handler that an operator's command or the console runs in its own process. It is
 * loaded only if this process, rather than a worker, has to execute a request such as a redrive.
 * Message keys and sequence numbers are read with the workers' settings from the database, unless
 * options override them. Thread-safe.
 */
public final class LocalHandler implements AutoCloseable {
  private static final Duration OUTAGE_THRESHOLD = Duration.ofSeconds(10);

  private final CommandSpec command;
  private final LocalHandlerOptions options;
  private final TopicHandlers handlers;

  /**
   * @throws ProgramException if an option is invalid, or names a handler that cannot be loaded
   */
  public LocalHandler(
      CommandSpec command, LocalHandlerOptions options, List<HandlerProvider> builtIn) {
    this.command = command;
    this.options = options;
    this.handlers = options.handling().loader(builtIn, TopicSettings.sourceOf(command));
    options.process().settings();
    if (!options.onCommandLine(command).isEmpty()) {
      handlers.load(options.handling().names());
    }
  }

  /**
   * Returns a client that submits requests, and executes them with this handler if no worker can.
   */
  public RequestClient newClient(Database database, String consumerGroup) {
    return new RequestClient(
        database, consumerGroup, false, () -> actions(database, consumerGroup, () -> {}));
  }

  /**
   * Returns a client for one request of a command. It needs a confirmation to run the handler,
   * unless the command line has options for processing messages.
   *
   * @param confirmation throws a {@link ProgramException} to refuse
   * @throws ProgramException if there are such options, and workers could take the request
   */
  RequestClient newClient(Database database, String consumerGroup, Runnable confirmation) {
    List<String> given = options.onCommandLine(command);
    if (given.isEmpty()) {
      return new RequestClient(
          database, consumerGroup, false, () -> actions(database, consumerGroup, confirmation));
    }
    RequestClient client =
        new RequestClient(
            database, consumerGroup, true, () -> actions(database, consumerGroup, () -> {}));
    if (client.canWorkersTakeRequests()) {
      client.close();
      throw new ProgramException(
          ErrorCategory.USAGE,
          "consumer group "
              + consumerGroup
              + " has running workers, which process messages with their own settings. Leave out "
              + String.join(", ", given)
              + ". To run the handler in this process instead, 'pause' or stop the workers first");
    }
    return client;
  }

  /**
   * Creates the actions that execute one request. Reads the workers' settings each time, because
   * workers may restart with other settings while a console is running.
   */
  private RequestActions actions(Database database, String consumerGroup, Runnable confirmation) {
    WorkerSettings workers = new WorkerSettings(database.reading(), consumerGroup);
    TopicSettings topic = settingsOf(database, consumerGroup);
    if (!options.isForced()) {
      requireHandlerOf(workers, consumerGroup, Handlers.recordedNames(topic.handlerNames()));
    }
    if (TimeZoneDecision.concerns(topic.handlerNames())) {
      new OpenDecisions(TimeZoneDecision.of(database).stream().toList(), SettingLine.COMMAND_LINE)
          .requireNone();
    }
    Handlers loaded = load(topic);
    loaded
        .warnings()
        .forEach(warning -> command.commandLine().getErr().println("warning: " + warning.text()));
    announce(loaded.build(), workers.currentHandlers());
    confirmation.run();
    handlers.sendThrough(new JdbcOutbox(database, _ -> {}));
    MessageHandler handler = loaded.handler();
    ConsumerSettings settings = HttpProvider.withDefaults(topic.settings(), topic.handlerNames());
    ConsumerRules consumerRules =
        settings
            .keyRules()
            .orElse(
                database
                    .reading()
                    .withHandle(handle -> new RecordedRules().read(handle, consumerGroup)));
    ConsumerSettings.checkKeyRules(consumerRules);
    Optional<OnUnknownEffect> recordedPolicy = workers.effectPolicy();
    if (recordedPolicy.isPresent() && !ConsumerGroupOptions.isSet(command, "--on-unknown-effect")) {
      settings = settings.withDefault(CoreSettings.ON_UNKNOWN_EFFECT, recordedPolicy.get());
    }
    Decoder decoder = new Decoder(consumerGroup, consumerRules.keys());
    Processing processing =
        Processing.of(
            new ProcessingScope(
                database.jdbi(),
                database.jdbi(),
                Dialect.of(database.product()),
                UUID.randomUUID().toString(),
                Listeners.of(ProcessEvents.withoutMetrics()),
                FaultPoints.ofThisProcess(),
                System::nanoTime),
            settings.processing(consumerGroup, handler, consumerRules.sequences()),
            decoder,
            handler,
            new CircuitBreaker(
                CircuitBreaker.Side.SETTLING,
                new Gate(),
                OUTAGE_THRESHOLD,
                System::nanoTime,
                new OutageLog()),
            MessageTraces.OFF,
            new SuspectSlot(System::nanoTime));
    return new RequestActions(database.jdbi(), processing.redrives(), decoder, handler);
  }

  private Handlers load(TopicSettings topic) {
    try {
      return handlers.load(topic.handlerNames());
    } catch (ProgramException invalid) {
      throw new ProgramException(
          invalid.category(),
          "no worker takes the request, and this process cannot run the handler: "
              + invalid.getMessage(),
          invalid);
    }
  }

  /**
   * Reports that this process is about to run the handler, and how it differs from the latest
   * worker's.
   */
  private void announce(HandlerBuild own, HandlerBuild workers) {
    PrintWriter err = command.commandLine().getErr();
    err.println(
        "note: no worker takes the request, so this process runs the handler "
            + own.label()
            + " itself, with its own settings and variables");
    if (own.hasOtherCodeThan(workers)) {
      err.println("warning: the code differs from the workers', which is " + workers.label());
    }
    if (own.hasOtherSettingsThan(workers)) {
      err.println(
          "warning: the handler's settings differ from the workers'; use their settings file and variables");
    } else if (workers.settings().isEmpty()) {
      err.println(
          "note: the workers have not recorded their code and settings, so these may differ");
    }
    err.flush();
  }

  /** Returns the settings that a worker with the same options and file would use. */
  private TopicSettings settingsOf(Database database, String name) {
    String topic =
        database.reading().withHandle(handle -> ConsumerNames.topicOf(handle, name)).orElse("");
    return new TopicSettings(topic, options.handling().names(), options.process().settings())
        .overriddenBy(TopicSettings.sourceOf(command));
  }

  /**
   * Verifies that this process uses only handlers that the consumer group's workers use. Another
   * handler would process messages differently, and they would still be recorded as applied.
   */
  private void requireHandlerOf(WorkerSettings workers, String consumerGroup, List<String> names) {
    // An explicit --handler may name any handler that workers have ever used. The default handler
    // is checked more strictly, against the current workers if there are any, because the operator
    // may have forgotten the option.
    List<String> current = workers.currentHandlers().names();
    List<String> all = workers.allHandlers();
    boolean allowsAll = ConsumerGroupOptions.isSet(command, "--handler") || current.isEmpty();
    List<String> allowed = allowsAll && !all.isEmpty() ? all : current;
    if (!allowed.isEmpty() && !HandlerBuild.named(allowed).includes(HandlerBuild.named(names))) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "the workers of consumer group %s process messages with --handler %s, and this"
                  + " command would use the handler %s. Start or resume a worker and repeat the command, or give it their --handler and its"
                  + " settings, such as --handlers-path or --http-url. --force allows another handler",
              consumerGroup,
              String.join(",", allowed),
              String.join(",", names)));
    }
  }

  @Override
  public void close() {
    handlers.close();
  }
}
