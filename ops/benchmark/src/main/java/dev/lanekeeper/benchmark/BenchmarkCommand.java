package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.CompilerPriority;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.benchmark.throughput.ConsumerGroup;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.Load;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.process.FailureRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/**
 * {@code ops/benchmark/run}: runs one series of measurements, such as throughput or isolation, and
 * writes its results.
 */
@Command(
    name = "ops/benchmark/run",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    showDefaultValues = true,
    exitCodeOnInvalidInput = 64,
    exitCodeOnExecutionException = 70,
    description =
        "Compares Lanekeeper with RocketMQ's own listeners on this machine. Without the option of a series, it measures throughput.")
public final class BenchmarkCommand implements Callable<Integer> {
  private static final int EXIT_MISSED_GOAL = 1;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private Workload workload = new Workload();

  @Option(
      names = "--databases",
      split = ",",
      defaultValue = "postgresql,mariadb",
      description = "Any of postgresql, mariadb; with --ledger also h2.")
  private List<DatabaseProduct> databases = List.of();

  @Option(
      names = "--contenders",
      split = ",",
      description = "The consumers, instead of those that have a goal: ${COMPLETION-CANDIDATES}.")
  private List<Contender> contenders = List.of();

  @Option(
      names = "--loads",
      split = ",",
      defaultValue = "clean",
      description =
          "The streams and handlers whose throughput is measured, such as one_group for the backlog of a hot group: ${COMPLETION-CANDIDATES}.")
  private List<Load> loads = List.of();

  @Option(
      names = "--crash",
      split = ",",
      arity = "0..1",
      paramLabel = "CASE",
      description =
          "Measures what a killed or frozen consumer costs, in all cases or the given ones: ${COMPLETION-CANDIDATES}.")
  private @Nullable List<Crash> crashes;

  @Option(
      names = "--recovery",
      arity = "0..1",
      fallbackValue = "20000",
      paramLabel = "GROUPS",
      description =
          "Measures the recovery after a bad release has parked ${FALLBACK-VALUE} groups, or the given number.")
  private @Nullable Integer parkedGroups;

  @Option(
      names = "--redrive",
      arity = "0..1",
      fallbackValue = "20",
      paramLabel = "MESSAGES",
      description =
          "Compares a redrive with the listener, for ${FALLBACK-VALUE} held messages in each of --groups, or the given number.")
  private @Nullable Integer heldPerGroup;

  @Option(
      names = "--live",
      arity = "0..1",
      fallbackValue = "200",
      paramLabel = "RATE",
      description =
          "Measures consumers that keep up with ${FALLBACK-VALUE} messages a second, or the given number, on PostgreSQL.")
  private @Nullable Integer liveRate;

  @Option(
      names = "--sizing",
      split = ",",
      paramLabel = "RATE",
      description =
          "Measures what one worker needs at these numbers of messages a second, on PostgreSQL.")
  private @Nullable List<Integer> sizingRates;

  @Option(
      names = "--ledger",
      paramLabel = "RECORDS",
      description = "Measures a ledger of this size, from the producer tool to the ledger handler.")
  private @Nullable Integer ledgerSize;

  @Option(
      names = "--ways",
      split = ",",
      defaultValue = "in_turn,side_by_side,in_flight,listener",
      description = "The ways in which --ledger runs the job.")
  private List<LedgerSeries.Way> ways = List.of();

  @Option(
      names = "--sending",
      paramLabel = "RECORDS",
      description = "Compares the producer tool with a bare loop that sends a ledger of this size.")
  private @Nullable Integer sentRecords;

  @Option(
      names = "--publish",
      split = ",",
      arity = "0..1",
      paramLabel = "TABLE",
      description =
          "Measures all tables of the pages in --out, or the given ones, and rewrites them: ${COMPLETION-CANDIDATES}.")
  private @Nullable List<Publication> publications;

  @Option(
      names = "--delay",
      paramLabel = "MILLIS",
      description = "Delays each round trip of the contenders to the database, and counts them.")
  private @Nullable Long delay;

  @Option(
      names = "--variants",
      split = ",",
      defaultValue = "b,e,p,pull_shared,pull_batch",
      description =
          "The consumers of --isolation: b classic listener, f FIFO listener, e simple, d push, p pull, pull_shared, pull_batch.")
  private List<Subject> subjects = List.of();

  @Option(
      names = "--worker-jar",
      defaultValue = "worker/target/worker.jar",
      description = "The packaged worker.")
  private Path workerJar = Path.of("");

  @Option(
      names = "--producer-jar",
      defaultValue = "producer-tool/target/producer-tool.jar",
      description = "The packaged producer tool.")
  private Path producerJar = Path.of("");

  @Option(
      names = "--service-jar",
      defaultValue = "ops/benchmark/service/target/service.jar",
      description = "The packaged Spring service.")
  private Path serviceJar = Path.of("");

  @Option(
      names = "--broker-jar",
      defaultValue = "ops/local-broker/target/local-broker.jar",
      description = "The packaged local broker.")
  private Path brokerJar = Path.of("");

  @Option(
      names = "--out",
      defaultValue = "ops/benchmark",
      description = "The folder of the charts, and of the pages that --publish rewrites.")
  private Path out = Path.of("");

  @Option(
      names = "--retention",
      description =
          "Soaks two workers: whether tables, heap, threads, open files and connections stop growing, and nothing is called late. Takes"
              + " --databases, --minutes, --rate, and another --mode than simple in --worker-options. Use an idle machine: all retentions are 30 s, so a stall of that length looks like lost commits, and a duplicate that waits that long is applied again.")
  private boolean retention;

  @Option(names = "--minutes", defaultValue = "60", description = "The duration of --retention.")
  private int minutes;

  @Option(
      names = "--rate",
      defaultValue = "200",
      description = "The messages a second of --retention, if the workers can apply that many.")
  private int rate;

  @Option(
      names = "--isolation",
      description =
          "Measures the latency of healthy groups while other groups are slow or fail. Takes"
              + " --databases (postgresql, mariadb), --variants, --workers, --scenarios,"
              + " --rounds, --steady-seconds, --warm-up.")
  private boolean isolation;

  @Option(
      names = "--baseline",
      paramLabel = "JAR",
      description = "Pairs the throughput of each worker with that of another build's worker.jar.")
  private @Nullable Path baseline;

  @Option(names = "--check", description = "Exits with 1 if a goal is missed.")
  private boolean check;

  @Option(
      names = "--scenarios",
      split = ",",
      defaultValue = "healthy,flaky,slow,hot,poison",
      description = "The scenarios of --isolation.")
  private List<Disturbance> disturbances = List.of();

  @Option(
      names = "--workers",
      split = ",",
      defaultValue = "1,2",
      description = "The numbers of Lanekeeper workers for --isolation.")
  private List<Integer> workerCounts = List.of();

  @Option(names = "--batch-ack", description = "Sets enableBatchAck=true at the proxy.")
  private boolean batchAck;

  public static void main(String[] arguments) {
    JavaProcess.QUIET_CLIENTS.forEach(System::setProperty);
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return new CommandLine(new BenchmarkCommand())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setParameterExceptionHandler((problem, _) -> {
          CommandLine line = problem.getCommandLine();
          line.getErr().println("error: " + problem.getMessage());
          line.getErr().println("Try 'ops/benchmark/run --help'.");
          return line.getCommandSpec().exitCodeOnInvalidInput();
        });
  }

  @Override
  public Integer call() throws Exception {
    validate();
    Goals goals = new Goals();
    if (publications == null) {
      report(measure(goals));
    } else {
      for (Publication table :
          publications.isEmpty() ? List.of(Publication.values()) : publications) {
        publish(table, goals);
      }
    }
    goals.misses().forEach(spec.commandLine().getErr()::println);
    return check && !goals.misses().isEmpty() ? EXIT_MISSED_GOAL : 0;
  }

  private void publish(Publication table, Goals goals) throws Exception {
    List<String> arguments = new ArrayList<>(table.options());
    Collections.addAll(
        arguments,
        "--worker-jar=" + workerJar,
        "--producer-jar=" + producerJar,
        "--broker-jar=" + brokerJar,
        "--out=" + out);
    CommandLine series = commandLine();
    series.parseArgs(arguments.toArray(String[]::new));
    String result = series.<BenchmarkCommand>getCommand().measure(goals);
    report(result);
    try (JarFile jar = new JarFile(workerJar.toFile())) {
      String version =
          jar.getManifest().getMainAttributes().getValue(Attributes.Name.IMPLEMENTATION_VERSION);
      table.write(out.resolve(table.page()), result, version);
    }
  }

  /** Runs the series that the options select, and returns its results as Markdown. */
  private String measure(Goals goals) throws Exception {
    Optional<Path> other = Optional.ofNullable(baseline);
    if (ledgerSize != null) {
      return new LedgerSeries(
              this::startEnvironment, workload, producerJar, workerJar, other, goals)
          .run(databases, EnumSet.copyOf(ways), ledgerSize);
    }
    try (BenchmarkEnvironment environment = startEnvironment()) {
      if (retention) {
        return new RetentionSeries(
                environment, contenderSettings(), Duration.ofMinutes(minutes), rate, goals)
            .run(databases);
      } else if (crashes != null) {
        return new CrashSeries(environment, workload, contenderSettings(), goals)
            .run(
                databases,
                crashes.isEmpty() ? EnumSet.allOf(Crash.class) : EnumSet.copyOf(crashes));
      } else if (parkedGroups != null) {
        return new RecoverySeries(environment, contenderSettings(), goals)
            .run(databases, parkedGroups);
      } else if (heldPerGroup != null) {
        return new RedriveSeries(environment, workload, contenderSettings())
            .run(databases, heldPerGroup);
      } else if (sentRecords != null) {
        return new SendingSeries(environment, workload, producerJar, goals).run(sentRecords);
      } else if (liveRate != null) {
        return new LiveSeries(environment, workload, contenderSettings(), other, goals)
            .run(contenders.isEmpty() ? LiveSeries.DEFAULT_CONTENDERS : contenders, liveRate);
      } else if (sizingRates != null) {
        return new SizingSeries(environment, workload, contenderSettings()).run(sizingRates);
      } else if (isolation) {
        List<Disturbance> inOrder = List.copyOf(EnumSet.copyOf(disturbances));
        return new IsolationSeries(environment, workload, inOrder).run(deployments(), out, goals);
      }
      return new ThroughputSeries(environment, workload, contenderSettings(), other, goals)
          .run(databases, EnumSet.copyOf(loads), new TreeSet<>(contenders), out);
    }
  }

  private BenchmarkEnvironment startEnvironment() throws IOException, ClientException {
    return new BenchmarkEnvironment(
        brokerJar,
        List.of("--batch-ack=" + batchAck, "--large-files=" + retention),
        isolation
                || crashes != null
                || liveRate != null
                || sizingRates != null
                || ledgerSize != null
            ? CompilerPriority.NORMAL
            : CompilerPriority.HIGH,
        spec.commandLine().getErr());
  }

  private ConsumerGroup.Settings contenderSettings() {
    return new ConsumerGroup.Settings(
        workerJar,
        serviceJar,
        workload.queues,
        workload.concurrency,
        workload.heap,
        workload.workerOptions,
        Optional.ofNullable(delay).map(Duration::ofMillis));
  }

  private void report(String table) {
    spec.commandLine().getOut().println(table);
  }

  private List<Deployment> deployments() {
    List<Deployment> deployments = new ArrayList<>();
    for (DatabaseProduct product : databases) {
      for (Subject subject : subjects) {
        for (int workers : subject.isLanekeeper() ? workerCounts : List.of(1)) {
          deployments.add(new Deployment(product, subject, workers));
        }
      }
    }
    return deployments.stream().distinct().toList();
  }

  private void validate() {
    for (OptionSpec option : spec.options()) {
      if (option.getValue() instanceof Integer value) {
        require(value >= 1, option.longestName() + ": give at least 1");
      }
    }
    require(
        parkedGroups == null || parkedGroups >= FailureRun.MIN_GROUPS,
        "--recovery: give at least " + FailureRun.MIN_GROUPS + " groups");
    require(
        heldPerGroup == null
            || (workload.groups >= FailureRun.MIN_GROUPS
                && (long) heldPerGroup * workload.groups >= 1000),
        "--redrive: give at least " + FailureRun.MIN_GROUPS + " groups, and 1000 messages in all");
    require(workload.hasValidHeap(), "--heap: give a number and m or g, such as 512m");
    require(
        ledgerSize != null || !databases.contains(DatabaseProduct.H2),
        "--databases: give postgresql or mariadb");
    require(sizingRates == null || Collections.min(sizingRates) >= 1, "--sizing: give at least 1");
    require(delay == null || delay >= 0, "--delay: give milliseconds from 0");
    require(workerCounts.stream().allMatch(workers -> workers >= 1), "--workers: give at least 1");
    require(
        Stream.of(
                        crashes,
                        parkedGroups,
                        heldPerGroup,
                        ledgerSize,
                        liveRate,
                        sentRecords,
                        sizingRates,
                        publications)
                    .filter(Objects::nonNull)
                    .count()
                + Stream.of(retention, isolation).filter(given -> given).count()
            <= 1,
        "give only one of --crash, --isolation, --ledger, --live, --publish, --recovery, --redrive, --retention, --sending and --sizing");

    if (baseline != null) {
      require(crashes == null, "--baseline: with --crash, give the other build as --worker-jar");
      require(
          heldPerGroup == null, "--baseline: with --redrive, give the other build as --worker-jar");
      requireJar("--baseline", baseline);
    }
    require(ledgerSize == null || ledgerSize >= 1000, "--ledger: give at least 1000 records");
    require(sentRecords == null || sentRecords >= 1000, "--sending: give at least 1000 records");
    if (ledgerSize != null || sentRecords != null || publications != null) {
      requireJar("--producer-jar", producerJar);
    }
    requireJar("--broker-jar", brokerJar);
    if (!isolation) {
      requireJar("--worker-jar", workerJar);
    }
  }

  private void requireJar(String option, Path jar) {
    require(Files.exists(jar), option + ": " + jar + " does not exist; build it with mvn package");
  }

  private void require(boolean condition, String problem) {
    if (!condition) {
      throw new ParameterException(spec.commandLine(), problem);
    }
  }
}
