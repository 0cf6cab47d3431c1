package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.worker.cli.Main;
import dev.lanekeeper.worker.handler.ledger.LedgerHandler;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the programs against one broker. They run in this JVM, except where a method returns a
 * {@link JavaProcess}. Use those only for signals, packaging, class paths and the environment.
 */
public final class Programs {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private static final String SECOND_LEDGER_FILE = "more.csv";
  private static final Path MYSQL_DRIVER = Jars.of(com.mysql.cj.jdbc.Driver.class);

  private final Path folder;
  private final String endpoints;
  private final Supplier<String> nameServer;
  private final String topic;
  private final String group;
  private final Map<String, String> environment;

  public Programs(Path folder, TestBroker broker, String topic, String group) {
    this(folder, broker.endpoints(), broker::nameServer, topic, group, Map.of());
  }

  public Programs(
      Path folder, String endpoints, String topic, String group, Map<String, String> environment) {
    this(
        folder,
        endpoints,
        () -> {
          throw new IllegalStateException("pass --name-server");
        },
        topic,
        group,
        environment);
  }

  private Programs(
      Path folder,
      String endpoints,
      Supplier<String> nameServer,
      String topic,
      String group,
      Map<String, String> environment) {
    this.nameServer = nameServer;
    this.environment = environment;
    this.folder = folder;
    this.endpoints = endpoints;
    this.topic = topic;
    this.group = group;
  }

  /** Returns a copy whose programs reach the broker through a proxy. */
  public Programs through(FaultProxy proxy) {
    return new Programs(folder, proxy.endpoints(), nameServer, topic, group, environment);
  }

  /** Returns a copy that sets environment variables for a replay and for {@link #workerProcess}. */
  public Programs with(Map<String, String> variables) {
    return new Programs(folder, endpoints, nameServer, topic, group, variables);
  }

  /** Runs the same replay as {@link #startReplay} to completion. */
  public ProgramResult replayMore(TestLedger ledger, String... options)
      throws InterruptedException {
    List<String> all = new ArrayList<>(List.of(options));
    all.add(ledger.write(folder.resolve(SECOND_LEDGER_FILE)).toString());
    return replay(all.toArray(String[]::new));
  }

  /** Replays a ledger and asserts success. */
  public void replay(TestLedger ledger) throws InterruptedException {
    Path file = ledger.write(folder.resolve("ledger.csv"));
    ProgramResult result = replay(file.toString());
    assertThat(result.exitCode()).as(result.stderr()).isZero();
  }

  /** Runs {@code replay} of the packaged producer tool to completion. */
  public ProgramResult replay(String... arguments) throws InterruptedException {
    List<String> all = new ArrayList<>(List.of("replay"));
    all.addAll(List.of("--endpoints", endpoints, "--topic", topic));
    all.addAll(List.of(arguments));
    if (environment.isEmpty()) {
      return InProcessProducerTool.run(all);
    }
    all.addAll(0, List.of("-jar", Jars.producerTool().toString()));
    return JavaProcess.start(folder, environment, all).await(TIMEOUT);
  }

  /** Starts a replay in the background. */
  public JavaProcess startReplay(TestLedger ledger, String... options) {
    Path file = ledger.write(folder.resolve(SECOND_LEDGER_FILE));
    List<String> all = new ArrayList<>(List.of("-jar", Jars.producerTool().toString(), "replay"));
    all.addAll(List.of("--endpoints", endpoints, "--topic", topic, file.toString()));
    all.addAll(List.of(options));
    return JavaProcess.start(folder, Map.of(), all);
  }

  /** Starts {@code producer-tool.jar} with a command and the broker's endpoints. */
  public JavaProcess startProducerTool(String... arguments) {
    List<String> all = new ArrayList<>(List.of("-jar", Jars.producerTool().toString()));
    all.addAll(List.of(arguments));
    all.addAll(List.of("--endpoints", endpoints));
    return JavaProcess.start(folder, Map.of(), all);
  }

  /** Runs a command of the packaged producer tool to completion. */
  public ProgramResult producerTool(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--endpoints", endpoints));
    return InProcessProducerTool.run(all);
  }

  /** Runs a {@code groups} subcommand, asserts success, and returns its output. */
  public String groups(LedgerDatabase database, String... arguments) {
    List<String> all = new ArrayList<>(List.of("groups"));
    all.addAll(List.of(arguments));
    ProgramResult result = operate(database, all.toArray(String[]::new));
    assertThat(result.exitCode()).as(result.stderr()).isZero();
    return result.stdout();
  }

  /** Runs an operator's command in this JVM. */
  public ProgramResult operate(LedgerDatabase database, String... arguments) {
    return InProcessCommands.worker(operatorArguments(database, arguments));
  }

  /** Runs an operator's command as a {@code worker.jar} process with environment variables. */
  public ProgramResult operate(
      Map<String, String> environment, LedgerDatabase database, String... arguments)
      throws InterruptedException {
    List<String> all = new ArrayList<>(List.of("-jar", Jars.worker().toString()));
    all.addAll(operatorArguments(database, arguments));
    return JavaProcess.start(folder, environment, all).await(TIMEOUT);
  }

  private List<String> operatorArguments(LedgerDatabase database, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--db", database.url(), "--group", group, "--topic", topic));
    return all;
  }

  /** Starts {@code worker.jar run} in this JVM. */
  public RunningProgram worker(LedgerDatabase database, String... arguments) {
    return inProcess(LedgerHandler.class, database, arguments);
  }

  /** Starts a {@link FaultyWorker} in this JVM. */
  public RunningProgram faultyWorker(LedgerDatabase database, String... arguments) {
    return inProcess(FaultyWorker.FaultyHandler.class, database, arguments);
  }

  private RunningProgram inProcess(
      Class<? extends MessageHandler> ledger, LedgerDatabase database, String... arguments) {
    assertThat(environment).as("variables need a process").isEmpty();
    return InProcessWorker.start(ledger, runArguments(database, arguments));
  }

  /** Starts {@code worker.jar run}, with MySQL's driver beside it if the database needs that. */
  public JavaProcess workerProcess(LedgerDatabase database, String... arguments) {
    if (!database.url().startsWith("jdbc:mysql:")) {
      return workerProcess(Jars.worker(), database, arguments);
    }
    String classPath = Jars.worker() + ":" + MYSQL_DRIVER;
    List<String> all = new ArrayList<>(List.of("-cp", classPath, Main.class.getName()));
    all.addAll(runArguments(database, arguments));
    return JavaProcess.start(folder, environment, all);
  }

  /** Starts a worker from the given jar, such as that of another version. */
  public JavaProcess workerProcess(Path jar, LedgerDatabase database, String... arguments) {
    List<String> all = new ArrayList<>(List.of("-jar", jar.toString()));
    all.addAll(runArguments(database, arguments));
    return JavaProcess.start(folder, environment, all);
  }

  /** Starts a {@link FaultyWorker}. */
  public JavaProcess faultyProcess(LedgerDatabase database, String... arguments) {
    return faultyProcess(Map.of(), database, arguments);
  }

  /** Starts a {@link FaultyWorker} with environment variables. */
  public JavaProcess faultyProcess(
      Map<String, String> environment, LedgerDatabase database, String... arguments) {
    String classPath = Jars.worker() + ":" + Jars.testClasses();
    List<String> all = new ArrayList<>(List.of("-cp", classPath, FaultyWorker.class.getName()));
    all.addAll(runArguments(database, arguments));
    return JavaProcess.start(folder, environment, all);
  }

  /** Starts a worker that kills itself at a fault point: {@code STEP:N}. */
  public JavaProcess dyingWorker(LedgerDatabase database, String fault, String... arguments) {
    return start(
        List.of(fault(fault)), FaultyWorker.class.getName(), runArguments(database, arguments));
  }

  /**
   * Starts a worker whose handler calls an endpoint and can reconcile its calls.
   *
   * @param longestCall the maximum call duration that the handler declares
   * @param fault the fault point at which the worker kills itself, if any
   */
  public JavaProcess reconcilingWorker(
      LedgerDatabase database,
      URI endpoint,
      Duration longestCall,
      Optional<String> fault,
      String... arguments) {
    List<String> options = new ArrayList<>();
    options.add("-D%s=%s".formatted(ReconcilingWorker.ENDPOINT, endpoint));
    options.add("-D%s=%s".formatted(ReconcilingWorker.LONGEST_CALL, longestCall));
    fault.ifPresent(at -> options.add(fault(at)));
    return start(options, ReconcilingWorker.class.getName(), runArguments(database, arguments));
  }

  /** Starts a redrive, with a repaired handler, that kills itself at a fault point. */
  public JavaProcess dyingRedrive(
      LedgerDatabase database, String fault, String messageGroup, String... arguments) {
    return startRedrive(List.of(fault(fault)), database, messageGroup, arguments);
  }

  /** Starts a redrive in the background. */
  public JavaProcess startRedrive(
      LedgerDatabase database, String messageGroup, String... arguments) {
    return startRedrive(List.of(), database, messageGroup, arguments);
  }

  private JavaProcess startRedrive(
      List<String> options, LedgerDatabase database, String messageGroup, String... arguments) {
    List<String> all = new ArrayList<>(List.of("groups", "redrive", messageGroup));
    all.addAll(List.of("--reason", "mended"));
    all.addAll(List.of("--db", database.url(), "--group", group, "--topic", topic));
    all.addAll(List.of(arguments));
    return start(options, "dev.lanekeeper.worker.cli.Main", all);
  }

  private static String fault(String fault) {
    return "-Dlanekeeper.fault=" + fault;
  }

  private JavaProcess start(List<String> options, String mainClass, List<String> arguments) {
    List<String> all = new ArrayList<>(options);
    all.addAll(
        List.of("-cp", Jars.worker() + ":" + Jars.testClasses() + ":" + MYSQL_DRIVER, mainClass));
    all.addAll(arguments);
    return JavaProcess.start(folder, Map.of(), all);
  }

  /** Runs a {@link FaultyWorker} to completion in this JVM. */
  public ProgramResult run(LedgerDatabase database, String... arguments) {
    return InProcessCommands.worker(FaultyWorker.commandLine(), runArguments(database, arguments));
  }

  /** Runs a {@link FaultyWorker} in this JVM until it is idle, and asserts success. */
  public ProgramResult drain(LedgerDatabase database, String untilIdle, String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--until-idle", untilIdle));
    ProgramResult result = run(database, all.toArray(String[]::new));
    assertThat(result.exitCode()).as(result.stderr()).isZero();
    return result;
  }

  /** Waits for a worker to exit, and asserts success. */
  public ProgramResult drain(RunningProgram worker) throws InterruptedException {
    ProgramResult result = worker.await(TIMEOUT);
    assertThat(result.exitCode()).as(result.stderr()).isZero();
    return result;
  }

  /** Stops a worker when it has settled a number of messages with a fate, and asserts success. */
  public ProgramResult stopAfter(int count, Fate fate, RunningProgram worker)
      throws InterruptedException {
    String metric = "lanekeeper_messages_total{fate=\"" + fate.label() + "\"";
    try (worker;
        HealthWatch health = HealthWatch.of(worker)) {
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(250))
          .untilAsserted(() ->
              assertThat(health.metric(metric)).as(worker::stderr).isGreaterThanOrEqualTo(count));
      worker.terminate();
      return drain(worker);
    }
  }

  private List<String> runArguments(LedgerDatabase database, String... arguments) {
    List<String> all = new ArrayList<>();
    all.add("run");
    String given = String.join("=", arguments);
    boolean pulls = given.contains("--mode=pull");
    if (!pulls) {
      all.addAll(List.of("--endpoints", endpoints));
    } else if (!given.contains("--name-server")) {
      all.addAll(List.of("--name-server", nameServer.get()));
    }
    all.addAll(List.of("--topic", topic, "--group", group));
    all.addAll(List.of("--db", database.url(), "--migrate", "--http-port", "0"));
    all.addAll(List.of("--output", "json"));
    all.addAll(Answers.forOptions(arguments));
    all.addAll(List.of(arguments));
    return all;
  }
}
