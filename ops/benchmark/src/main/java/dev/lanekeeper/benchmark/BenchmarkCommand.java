package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.consumer.Disturbance;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.CompilerPriority;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.benchmark.throughput.Contender;
import dev.lanekeeper.benchmark.throughput.ContenderProcess;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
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
 * {@code ops/benchmark/run}: runs one series of measurements, such as scaling or isolation, and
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
        "Compares Lanekeeper with the classic ordered listener on this machine. Without the option of a series, it measures throughput.")
public final class BenchmarkCommand implements Callable<Integer> {
  private static final int MIN_MESSAGES = 100;
  private static final int EXIT_MISSED_GOAL = 1;

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private Workload workload = new Workload();

  @Option(
      names = "--databases",
      split = ",",
      defaultValue = "postgresql,mariadb",
      description = "Any of postgresql, mariadb.")
  private List<DatabaseProduct> databases = List.of();

  @Option(
      names = "--contenders",
      split = ",",
      defaultValue =
          "known_ids,single,library,spring,shared,batch,pull_single,pull_shared,pull_batch",
      description = "Whose throughput is compared with the listener's.")
  private List<Contender> contenders = List.of();

  @Option(
      names = "--warm-up-seconds",
      defaultValue = "60",
      description = "How long each contender drains backlogs before the rounds.")
  private int warmUpSeconds;

  @Option(
      names = "--delay",
      paramLabel = "MILLIS",
      description = "Delays each round trip of the contenders to the database, and counts them.")
  private @Nullable Long delay;

  @Option(
      names = "--variants",
      split = ",",
      defaultValue = "b,e,d",
      description = "The consumers of the other series: b listener, e simple, d push, p pull.")
  private List<Subject> subjects = List.of();

  @Option(
      names = "--worker-jar",
      defaultValue = "worker/target/worker.jar",
      description = "The packaged worker.")
  private Path workerJar = Path.of("");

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
      description = "The folder of the charts.")
  private Path out = Path.of("");

  @Option(
      names = "--producer-jar",
      defaultValue = "producer-tool/target/producer-tool.jar",
      description = "The packaged producer tool.")
  private Path producerJar = Path.of("");

  @Option(
      names = "--producer",
      description =
          "Measures only the producer tool, with 1 and with 64 messages in flight. Takes"
              + " --messages, --groups, --repetitions.")
  private boolean producer;

  @Option(
      names = "--scaling",
      description =
          "Measures only scaling: 4 and 16 queues with 1, 2 and 4 workers, in both modes."
              + " Takes --warm-up, --messages, --groups, --rounds, --concurrency.")
  private boolean scaling;

  @Option(
      names = "--inbox",
      split = ",",
      paramLabel = "ROWS",
      description =
          "Measures only inboxes with these numbers of rows, such as 0,10000000,100000000."
              + " A million rows take about 0.5 GB of disk. Takes --messages, --concurrency.")
  private List<Long> inbox = List.of();

  @Option(
      names = "--retention",
      description =
          "Runs only a soak: whether tables, heap, threads and open files stop growing. Takes"
              + " --databases, --minutes, --rate.")
  private boolean retention;

  @Option(names = "--minutes", defaultValue = "30", description = "The duration of --retention.")
  private int minutes;

  @Option(
      names = "--rate",
      defaultValue = "1000",
      description = "The messages a second of --retention, if the workers can apply that many.")
  private int rate;

  @Option(
      names = "--calls",
      description = "Measures only listeners with a call of 200 ms. Takes --databases, --rounds.")
  private boolean calls;

  @Option(names = "--jmh", description = "Measures only single processing steps, with JMH.")
  private boolean jmh;

  @Option(
      names = "--isolation",
      description =
          "Measures the latency of healthy groups while other groups are slow or fail. Takes"
              + " --databases (postgresql, mariadb), --variants (b, d, e), --workers, --scenarios,"
              + " --steady-seconds, --warm-up.")
  private boolean isolation;

  @Option(
      names = "--http",
      description =
          "Measures how many calls to a slow HTTP endpoint run at once. Takes --databases"
              + " (postgresql, mariadb), --variants (d, e), --workers, --steady-seconds, --warm-up.")
  private boolean http;

  @Option(
      names = "--two-brokers",
      description =
          "Measures the delay of one busy group on two brokers and on one. Takes --databases"
              + " (postgresql, mariadb), --variants (d, e), --workers, --steady-seconds, --rounds,"
              + " --warm-up.")
  private boolean twoBrokers;

  @Option(
      names = "--baseline",
      paramLabel = "JAR",
      description = "Adds the worker.jar of another build to the contenders.")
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
      description = "The numbers of Lanekeeper workers for --isolation, --http and --two-brokers.")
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
        .setParameterExceptionHandler(
            (problem, arguments) -> {
              CommandLine line = problem.getCommandLine();
              line.getErr().println("error: " + problem.getMessage());
              line.getErr().println("Try 'ops/benchmark/run --help'.");
              return line.getCommandSpec().exitCodeOnInvalidInput();
            });
  }

  @Override
  public Integer call() throws Exception {
    if (jmh) {
      report(MicroBenchmarks.run());
      return 0;
    }
    validate();
    Goals goals = new Goals();
    try (BenchmarkEnvironment environment = startEnvironment(/* brokers= */ 1)) {
      if (!inbox.isEmpty()) {
        report(new InboxSeries(environment, workload, inbox).run());
      } else if (retention) {
        report(
            new RetentionSeries(
                    environment, contenderSettings(), Duration.ofMinutes(minutes), rate, goals)
                .run(databases));
      } else if (calls) {
        report(new CallSeries(environment, workload, contenderSettings(), goals).run(databases));
      } else if (producer) {
        report(new ProducerSeries(environment, workload, producerJar).run());
      } else if (measuresDeployments()) {
        measureDeployments(environment, goals);
      } else if (scaling) {
        report(new ScalingSeries(environment, workload).run());
      } else {
        measureThroughput(environment, goals);
      }
    }
    goals.misses().forEach(spec.commandLine().getErr()::println);
    return check && !goals.misses().isEmpty() ? EXIT_MISSED_GOAL : 0;
  }

  private BenchmarkEnvironment startEnvironment(int brokers) throws IOException, ClientException {
    return new BenchmarkEnvironment(
        brokerJar,
        List.of("--brokers=" + brokers, "--batch-ack=" + batchAck),
        isolation || twoBrokers || calls ? CompilerPriority.NORMAL : CompilerPriority.HIGH,
        inbox.isEmpty() ? Map.of() : InboxSeries.POSTGRES_SETTINGS,
        spec.commandLine().getErr());
  }

  private void measureThroughput(BenchmarkEnvironment environment, Goals goals) throws Exception {
    Set<Contender> selected = EnumSet.of(Contender.LISTENER);
    selected.addAll(contenders);
    if (baseline != null) {
      selected.add(Contender.BASELINE);
    }
    report(
        new ThroughputSeries(
                environment,
                workload,
                contenderSettings(),
                Duration.ofSeconds(warmUpSeconds),
                goals)
            .run(databases, List.copyOf(selected), out));
  }

  private ContenderProcess.Settings contenderSettings() {
    return new ContenderProcess.Settings(
        this::jarOf,
        workload.queues,
        workload.concurrency,
        workload.heap,
        workload.workerOptions,
        Optional.ofNullable(delay).map(Duration::ofMillis));
  }

  private Path jarOf(Contender contender) {
    if (contender == Contender.BASELINE && baseline != null) {
      return baseline;
    }
    return contender == Contender.SPRING ? serviceJar : workerJar;
  }

  private boolean measuresDeployments() {
    return isolation || http || twoBrokers;
  }

  private void measureDeployments(BenchmarkEnvironment environment, Goals goals)
      throws IOException, ClientException, InterruptedException {
    if (isolation) {
      List<Disturbance> inOrder = List.copyOf(EnumSet.copyOf(disturbances));
      report(new IsolationSeries(environment, workload, inOrder).run(deployments(), out, goals));
    }
    if (http) {
      report(new HttpSeries(environment, workload, goals).run(lanekeeperDeployments()));
    }
    if (twoBrokers) {
      try (BenchmarkEnvironment second = startEnvironment(/* brokers= */ 2)) {
        report(
            new TwoBrokersSeries(environment, second, workload, goals)
                .run(lanekeeperDeployments()));
      }
    }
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

  private List<Deployment> lanekeeperDeployments() {
    return deployments().stream().filter(each -> each.subject().isLanekeeper()).toList();
  }

  private void validate() {
    for (OptionSpec option : spec.options()) {
      int minimum = option.longestName().endsWith("messages") ? MIN_MESSAGES : 1;
      if (option.getValue() instanceof Integer value) {
        require(value >= minimum, option.longestName() + ": give at least " + minimum);
      }
    }
    require(workload.hasValidHeap(), "--heap: give a number and m or g, such as 512m");

    require(inbox.stream().allMatch(rows -> rows >= 0), "--inbox: give rows from 0");
    require(!databases.contains(DatabaseProduct.H2), "--databases: give postgresql or mariadb");
    require(delay == null || delay >= 0, "--delay: give milliseconds from 0");
    require(workerCounts.stream().allMatch(workers -> workers >= 1), "--workers: give at least 1");
    if (measuresDeployments()) {
      boolean includesLanekeeper = !lanekeeperDeployments().isEmpty();
      require(includesLanekeeper || !http, "--variants: --http needs d or e");
      require(includesLanekeeper || !twoBrokers, "--variants: --two-brokers needs d or e");
    }
    if (baseline != null) {

      requireJar("--baseline", baseline);
    }
    requireJar("--broker-jar", brokerJar);
    if (producer) {
      requireJar("--producer-jar", producerJar);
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
