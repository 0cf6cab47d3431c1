package dev.lanekeeper.worker.cli;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.StopSignal;
import dev.lanekeeper.common.settings.OpenDecisions;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.settings.StrictMode;
import dev.lanekeeper.core.store.consumer.HandlerBuild;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.telemetry.Summary;
import dev.lanekeeper.engine.internal.runtime.EngineBuilder;
import dev.lanekeeper.program.ProgramCommand;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.help.MainOptions;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.program.settings.SettingOptions;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.program.settings.ValidatingCommand;
import dev.lanekeeper.program.tracing.Tracing;
import dev.lanekeeper.worker.config.HandlerOptions;
import dev.lanekeeper.worker.config.LifecycleOptions;
import dev.lanekeeper.worker.config.LogFormat;
import dev.lanekeeper.worker.config.LogOptions;
import dev.lanekeeper.worker.config.ProcessOptions;
import dev.lanekeeper.worker.config.ReceiveOptions;
import dev.lanekeeper.worker.config.TopicSettings;
import dev.lanekeeper.worker.handler.Handlers;
import dev.lanekeeper.worker.handler.TopicHandlers;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import dev.lanekeeper.worker.monitor.HandlerMeters;
import dev.lanekeeper.worker.monitor.Logs;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a worker until it is stopped. */
@Command(
    name = "run",
    description = {
      "Receive messages, process each one once and in order, and acknowledge it.",
      "",
      "On SIGTERM, the worker finishes the current messages and exits. A second signal stops it immediately."
    },
    exitCodeList = {
      "0:The worker finished all messages that it had started.",
      "69:The broker or the database is unavailable.",
      "74:The embedded database cannot be written.",
      "75:The worker had to interrupt some messages. The broker delivers them again.",
      "78:The topic, the consumer group, the schema or the settings are wrong."
    },
    footer = {
      "  java -jar worker.jar run --handler Shop.java --topic shop --group shop \\",
      "      --dedup-key key --db jdbc:postgresql://localhost/shop --db-user shop",
      "  java -jar worker.jar run --config worker.properties --concurrency 32"
    })
@MainOptions({
  "--handler",
  "--handlers-path",
  "--topic",
  "--group",
  "--dedup-key",
  "--endpoints",
  "--db",
  "--db-user",
  "--mode",
  "--concurrency",
  "--max-attempts",
  "--until-idle",
  "--config"
})
@SuppressWarnings("UnusedVariable") // Picocli reads the mixins by reflection.
final class RunCommand extends ProgramCommand implements ValidatingCommand {

  private static final Duration SPAN_EXPORT_TIMEOUT = Duration.ofSeconds(3);

  private final List<HandlerProvider> builtIn;
  private final Consumer<StopSignal> stopSource;

  @Mixin private BrokerOptions broker = new BrokerOptions();
  @Mixin private ReceiveOptions receive = new ReceiveOptions();
  @Mixin private HandlerOptions handling = new HandlerOptions();
  @Mixin private ProcessOptions process = new ProcessOptions();
  @Mixin private DatabaseOptions database = new DatabaseOptions();
  @Mixin private CommandSpec storage = SettingOptions.mixin(CoreSettings.storage());
  @Mixin private LifecycleOptions lifecycle = new LifecycleOptions();
  @Mixin private LogOptions logging = new LogOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  RunCommand(List<HandlerProvider> builtIn, Consumer<StopSignal> stopSource) {
    this.builtIn = builtIn;
    this.stopSource = stopSource;
  }

  @Override
  public Integer call() throws InterruptedException {
    Optional<Settings> source = TopicSettings.sourceOf(spec);
    Problems problems = new Problems();
    check(problems, System.getenv(), source);
    problems.throwIfAny();
    List<TopicSettings> topics = topics(source);
    Logs.setLevels(logging.levels());
    if (logging.format() == LogFormat.JSON) {
      Logs.asJson(
          topics.size() == 1
              ? Map.of("topic", topics.getFirst().topic(), "consumer_group", receive.group())
              : Map.of("consumer_group", receive.group()));
    }
    decisions(source).withServers().requireNone();
    try (Tracing tracing = Tracing.open("lanekeeper-worker", SPAN_EXPORT_TIMEOUT, System.getenv());
        HandlerMeters meters = new HandlerMeters();
        TopicHandlers handlers = handling.loader(builtIn, source, meters.registry())) {
      topics.forEach(topic -> handlers.load(topic.handlerNames()));
      handlers.warnings().forEach(LoggerFactory.getLogger(RunCommand.class)::warn);
      return run(topics, handlers, meters, tracing);
    }
  }

  private List<TopicSettings> topics(Optional<Settings> source) {
    ConsumerSettings common = TopicSettings.common(spec);
    List<TopicSettings> topics = receive.topics(common, handling, source);
    if (!common.isStrict()) {
      return topics;
    }
    new Problems()
        .require(
            topics.size() == 1,
            CoreSettings.ONE_AT_A_TIME
                + " needs one --topic, because topics run in parallel; start a worker for each")
        .collect(() -> topics.getFirst().checkStrictMode(source))
        .throwIfAny();
    return List.of(topics.getFirst().inStrictMode());
  }

  @Override
  public void check(Problems problems, Map<String, String> environment) {
    check(problems, environment, Optional.empty());
  }

  @Override
  public void check(Problems problems, Settings settings) {
    check(problems, settings.environment(), Optional.of(settings));
    OpenDecisions open;
    try {
      open = decisions(Optional.of(settings)).withoutServers();
    } catch (ProgramException _) {
      return; // The invalid topics are among the problems.
    }
    problems.collect(open::requireNone);
  }

  private WorkerDecisions decisions(Optional<Settings> source) {
    return new WorkerDecisions(spec, source, topics(source), broker, database);
  }

  private void check(
      Problems problems, Map<String, String> environment, Optional<Settings> source) {
    problems
        .collect(() -> checkTopics(topics(source)))
        .collect(() -> database.settings(1, environment))
        .collect(broker::protection)
        .collect(() -> BrokerOptions.checkCredentials(environment));
  }

  @Override
  public List<String> checkCode(Problems problems, Settings settings) {
    List<String> names =
        topics(Optional.of(settings)).stream()
            .flatMap(topic -> topic.handlerNames().stream())
            .distinct()
            .toList();
    try (TopicHandlers handlers = handling.loader(builtIn, Optional.of(settings))) {
      return handlers.check(names, problems);
    }
  }

  @Override
  public List<String> warnings(Settings settings) {
    try {
      return decisions(Optional.of(settings)).warningAboutServers().stream().toList();
    } catch (ProgramException _) {
      return List.of(); // The check reports the invalid setting.
    }
  }

  @Override
  public Map<String, String> dependentDefaults() {
    ConsumerSettings implied =
        new ConsumerSettings(StrictMode.impliedBy(TopicSettings.common(spec)));
    return HttpProvider.withDefaults(implied, handling.names()).values().entrySet().stream()
        .collect(Collectors.toMap(value -> value.getKey().key(), Map.Entry::getValue));
  }

  /** Reports the problems of the first topic that has any, because most settings are common. */
  private void checkTopics(List<TopicSettings> topics) {
    for (TopicSettings topic : topics) {
      try {
        new Problems()
            .collect(() ->
                topic.settings().check(topic.topic(), receive.group(), broker.requestTimeout()))
            .collect(() -> handling.check(topic.handlerNames()))
            .throwIfAny();
      } catch (ProgramException invalid) {
        throw topics.size() == 1
            ? invalid
            : new ProgramException(
                invalid.category(),
                "topic " + topic.topic() + ": " + invalid.getMessage(),
                invalid);
      }
    }
  }

  private int run(
      List<TopicSettings> topics, TopicHandlers handlers, HandlerMeters meters, Tracing tracing)
      throws InterruptedException {
    ConsumerSettings settings = TopicSettings.common(spec);
    int connections =
        settings
            .poolSize()
            .orElse(topics.stream().map(TopicSettings::settings).mapToInt(PoolSizes::of).sum());
    DatabaseSettings access = database.settings(connections, System.getenv());
    boolean isNew = Database.isMissingEmbeddedFile(access.url());
    try (Database open =
        settings.poolSize().isPresent() ? Database.open(access) : Database.openElastic(access)) {
      if (open.isEmbedded()) {
        LoggerFactory.getLogger(RunCommand.class)
            .info("{}embedded database: {}", isNew ? "new " : "", Database.nameOf(access.url()));
      }
      Map<String, HandlerBuild> builds = new HashMap<>();
      topics.forEach(
          topic -> builds.put(topic.topic(), handlers.load(topic.handlerNames()).build()));
      WorkerProcess host =
          new WorkerProcess(
              open, database.flags(), lifecycle, settings.mode(), builds, meters, stopSource);
      EngineBuilder builder =
          host.builder().broker(broker.clientConfiguration()).spans(tracing.spans());
      settings.values().forEach((setting, value) -> builder.set(setting.key(), value));
      for (TopicSettings topic : topics) {
        builder.consumer(
            topic.topic(),
            receive.group(),
            consumer -> {
              List<String> names = topic.handlerNames();
              consumer.handler(
                  String.join(",", Handlers.recordedNames(names)), handlers.load(names).handler());
              topic
                  .settings()
                  .values()
                  .forEach((setting, value) -> consumer.set(setting.key(), value));
            });
      }
      if (handlers.takesOutbox()) {
        handlers.sendThrough(builder.relay().outbox());
      }
      WorkerProcess.Result result = host.run(builder.build(), handlers.description());
      summary(result.summary()).print(out(), output.format());
      return result.exitCode().code();
    }
  }

  private static Table summary(Summary summary) {
    List<String> columns = new ArrayList<>();
    List<Object> values = new ArrayList<>();
    for (Fate fate : EnumSet.range(Fate.APPLIED, Fate.DEAD_LETTERED)) {
      columns.add(fate.label());
      values.add(summary.of(fate));
    }
    columns.addAll(List.of("attempts", "seconds", "per_second"));
    values.add(summary.attempts());
    values.add(BigDecimal.valueOf(summary.busy().toMillis(), 3));
    values.add(BigDecimal.valueOf(Math.round(summary.perSecond())));
    // Scripts read the printed summary's columns by position, so newly added fates come last.
    for (Fate fate : List.of(Fate.STALE, Fate.IGNORED)) {
      columns.add(fate.label());
      values.add(summary.of(fate));
    }
    return new Table(columns.toArray(String[]::new)).row(values.toArray());
  }
}
