package dev.lanekeeper.worker.cli;

import dev.lanekeeper.api.HandlerProvider;
import dev.lanekeeper.program.CommonOptions;
import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.broker.NameServers;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.database.EmbeddedServer;
import dev.lanekeeper.program.output.OutputOptions;
import dev.lanekeeper.program.output.Table;
import dev.lanekeeper.program.settings.Checked;
import dev.lanekeeper.program.settings.Problems;
import dev.lanekeeper.program.tracing.Tracing;
import dev.lanekeeper.worker.backlog.StartOffsets;
import dev.lanekeeper.worker.config.HandlerOptions;
import dev.lanekeeper.worker.config.LifeOptions;
import dev.lanekeeper.worker.config.LogFormat;
import dev.lanekeeper.worker.config.LogOptions;
import dev.lanekeeper.worker.config.PoolOptions;
import dev.lanekeeper.worker.config.ProcessOptions;
import dev.lanekeeper.worker.config.ReceiveOptions;
import dev.lanekeeper.worker.config.RetentionOptions;
import dev.lanekeeper.worker.database.Schema;
import dev.lanekeeper.worker.doctor.Doctor;
import dev.lanekeeper.worker.doctor.Needs;
import dev.lanekeeper.worker.doctor.ReceiveHistory;
import dev.lanekeeper.worker.handler.Handlers;
import dev.lanekeeper.worker.observe.Logs;
import dev.lanekeeper.worker.observe.Summary;
import dev.lanekeeper.worker.store.Fate;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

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
      "75:The worker had to interrupt some messages. The broker delivers them again.",
      "78:The topic, the consumer group, the schema or the settings are wrong."
    },
    footer = {
      "  java -jar worker.jar run --topic orders --group shop",
      "  java -jar worker.jar run --config worker.properties --concurrency 32"
    })
final class RunCommand implements Callable<Integer>, Checked {
  private static final Logger log = LoggerFactory.getLogger(RunCommand.class);
  private static final Duration LAST_SPANS = Duration.ofSeconds(3);

  private final List<HandlerProvider> builtIn;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private CommonOptions common = new CommonOptions();
  @Mixin private BrokerOptions broker = new BrokerOptions();
  @Mixin private ReceiveOptions receive = new ReceiveOptions();
  @Mixin private HandlerOptions handling = new HandlerOptions();
  @Mixin private ProcessOptions process = new ProcessOptions();
  @Mixin private DatabaseOptions database = new DatabaseOptions();
  @Mixin private PoolOptions pool = new PoolOptions();
  @Mixin private RetentionOptions retention = new RetentionOptions();
  @Mixin private LifeOptions life = new LifeOptions();
  @Mixin private LogOptions logging = new LogOptions();
  @Mixin private OutputOptions output = new OutputOptions();

  RunCommand(List<HandlerProvider> builtIn) {
    this.builtIn = builtIn;
  }

  @Override
  public Integer call() throws InterruptedException {
    Problems problems = new Problems();
    check(problems, System.getenv());
    problems.throwIfAny();
    if (logging.format() == LogFormat.JSON) {
      Logs.asJson(Map.of("topic", receive.topic(), "consumer_group", receive.group()));
    }
    try (Tracing tracing = Tracing.open("lanekeeper-worker", LAST_SPANS, System.getenv());
        Handlers handlers =
            new Handlers(handling.builtIn(builtIn), handling.paths(), handling.names())) {
      return run(handlers, tracing);
    }
  }

  @Override
  public void check(Problems problems, Map<String, String> environment) {
    problems
        .collect(receive::settings)
        .collect(() -> life.drainTime(receive.lastReceive(broker.requestTimeout())))
        .collect(process::check)
        .collect(handling::check)
        .collect(retention::retention)
        .collect(life::redriveAfter)
        .collect(() -> pool.size(receive.concurrency()))
        .collect(() -> database.settings(1, environment))
        .collect(() -> BrokerOptions.checkCredentials(environment));
  }

  private int run(Handlers handlers, Tracing tracing) throws InterruptedException {
    int connections = pool.size(receive.concurrency());
    try (Database open = Database.open(database.settings(connections, System.getenv()))) {
      prepare(new Schema(open));
      Needs needs = WorkerNeeds.of(receive, process, database, pool, retention, life);
      new PreflightCheck(life.preflight()).pass(() -> Doctor.examineForStart(broker, open, needs));
      needs.nameServers().ifPresent(nameServers -> storeStartOffsets(nameServers, open, needs));
      Optional<EmbeddedServer> door = open.startServer();
      try {
        return run(open, handlers, tracing);
      } finally {
        door.ifPresent(EmbeddedServer::close);
      }
    }
  }

  private int run(Database open, Handlers handlers, Tracing tracing) throws InterruptedException {
    log.info("handlers: {}", handlers.description());
    SecondTopicWarning.log(open, receive.group(), receive.topic());
    WorkerRuntime runtime =
        new WorkerRuntime(
            new WorkerParts(
                open,
                handlers.handler(),
                handling.names(),
                broker,
                receive,
                process,
                retention,
                life,
                tracing.spans()),
            life,
            life.drainTime(receive.lastReceive(broker.requestTimeout())));
    ExitCode exitCode = runtime.run();
    summary(runtime.summary()).print(spec.commandLine().getOut(), output.format());
    return exitCode.code();
  }

  private static void storeStartOffsets(NameServers nameServers, Database open, Needs needs) {
    try {
      new StartOffsets(nameServers, needs.topic(), needs.consumerGroup())
          .ensureStored(new ReceiveHistory(open, needs));
    } catch (IOException failure) {
      throw new ProgramException(
          ExitCode.UNAVAILABLE, "--admin-endpoint: " + failure.getMessage(), failure);
    }
  }

  private void prepare(Schema schema) {
    if (life.migrate().orElse(database.isEmbedded())) {
      schema.migrate();
    }
    schema.requireCurrent();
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
    // Scripts read the older columns by position, so newer fates come last.
    for (Fate fate : List.of(Fate.STALE, Fate.IGNORED)) {
      columns.add(fate.label());
      values.add(summary.of(fate));
    }
    return new Table(columns.toArray(String[]::new)).row(values.toArray());
  }
}
