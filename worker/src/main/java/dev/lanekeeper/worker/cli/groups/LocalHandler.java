package dev.lanekeeper.worker.cli.groups;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ExitCode;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.gate.Gate;
import dev.lanekeeper.engine.internal.message.Decoder;
import dev.lanekeeper.engine.internal.operate.WorkerSettings;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.operate.request.RequestClient;
import dev.lanekeeper.engine.internal.process.Processing;
import dev.lanekeeper.engine.internal.process.SuspectSlot;
import dev.lanekeeper.engine.internal.process.effect.OnUnknownEffect;
import dev.lanekeeper.engine.internal.process.failure.CircuitBreaker;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.settings.EngineSetting;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerNames;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerRules;
import dev.lanekeeper.engine.internal.store.consumer.RecordedRules;
import dev.lanekeeper.engine.internal.store.sql.Dialect;
import dev.lanekeeper.engine.internal.telemetry.OutageLog;
import dev.lanekeeper.engine.internal.telemetry.ProcessEvents;
import dev.lanekeeper.engine.internal.trace.MessageTraces;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.config.TopicSettings;
import dev.lanekeeper.worker.handler.Handlers;
import dev.lanekeeper.worker.handler.TopicHandlers;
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
    this.handlers =
        new TopicHandlers(options.handling().builtIn(builtIn), options.handling().paths());
    options.process().settings();
    if (options.areOnCommandLine(command)) {
      handlers.load(options.handling().names());
    }
  }

  /**
   * Returns a client that submits requests, and executes them with this handler if no worker can.
   */
  public RequestClient newClient(Database database, String consumerGroup) {
    return new RequestClient(
        database,
        consumerGroup,
        options.areOnCommandLine(command),
        () -> actions(database, consumerGroup));
  }

  /**
   * Creates the actions that execute one request. Reads the workers' settings each time, because
   * workers may restart with other settings while a console is running.
   */
  private RequestActions actions(Database database, String consumerGroup) {
    WorkerSettings workers = new WorkerSettings(database.reading(), consumerGroup);
    TopicSettings topic = settingsOf(database, consumerGroup);
    if (!options.isForced()) {
      requireHandlerOf(workers, consumerGroup, Handlers.recordedNames(topic.handlerNames()));
    }
    MessageHandler handler = handlers.load(topic.handlerNames()).handler();
    ConsumerSettings settings = topic.settings();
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
      settings = settings.withDefault(EngineSetting.ON_UNKNOWN_EFFECT, recordedPolicy.get());
    }
    Decoder decoder = new Decoder(consumerGroup, consumerRules.keys());
    Processing processing =
        Processing.of(
            database.jdbi(),
            database.jdbi(),
            Dialect.of(database.product()),
            decoder,
            handler,
            settings.processing(consumerGroup, handler, consumerRules.sequences()),
            Listeners.of(ProcessEvents.withoutMetrics()),
            new CircuitBreaker(
                CircuitBreaker.Side.SETTLING,
                new Gate(),
                OUTAGE_THRESHOLD,
                System::nanoTime,
                new OutageLog()),
            MessageTraces.OFF,
            FaultPoints.ofThisProcess(),
            new SuspectSlot(System::nanoTime),
            UUID.randomUUID().toString(),
            System::nanoTime);
    return new RequestActions(database.jdbi(), processing, decoder, handler);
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
    List<String> current = workers.currentHandlers();
    List<String> allowed =
        ConsumerGroupOptions.isSet(command, "--handler") || current.isEmpty()
            ? workers.allHandlers()
            : current;
    if (!allowed.isEmpty() && !allowed.containsAll(names)) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "the workers of consumer group %s process messages with --handler %s, and this"
                  + " command would use the handler %s. %s, or give it their --handler and its"
                  + " settings, such as --handlers-path or --http-url. --force allows another handler",
              consumerGroup,
              String.join(",", allowed),
              String.join(",", names),
              options.areOnCommandLine(command)
                  ? "Leave out the handler options so that a worker does the work"
                  : "Start or resume a worker and repeat the command"));
    }
  }

  @Override
  public void close() {
    handlers.close();
  }
}
