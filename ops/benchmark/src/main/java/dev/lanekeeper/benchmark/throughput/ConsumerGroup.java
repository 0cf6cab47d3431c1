package dev.lanekeeper.benchmark.throughput;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.DatabaseServer;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.consumer.WorkerRow;
import dev.lanekeeper.core.store.consumer.WorkerState;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import dev.lanekeeper.engine.internal.operate.Operator;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jdbi.v3.core.Jdbi;

/** The processes of one contender, with a database of their own. Not thread-safe. */
public final class ConsumerGroup implements AutoCloseable {
  /** On two cores, 20,000 groups can take over five minutes to recover. */
  private static final Duration MAX_WAIT = Duration.ofMinutes(20);

  private static final Operator OPERATOR = new Operator("benchmark", "taking turns");

  /**
   * What the consumers have in common.
   *
   * @param delay the delay of each round trip to the database, if they are counted
   */
  public record Settings(
      Path workerJar,
      Path serviceJar,
      int queues,
      int concurrency,
      String heap,
      List<String> workerOptions,
      Optional<Duration> delay) {

    public Settings withWorkerJar(Path jar) {
      return new Settings(jar, serviceJar, queues, concurrency, heap, workerOptions, delay);
    }

    /** Returns the arguments of {@code java} for a worker with the benchmark's handlers. */
    List<String> workerArguments(
        BenchmarkEnvironment environment, String topic, String group, String url)
        throws URISyntaxException {
      List<String> arguments = new ArrayList<>();
      Collections.addAll(
          arguments,
          "-jar",
          workerJar.toString(),
          "run",
          "--name-server=" + environment.nameServer(),
          "--endpoints=" + environment.endpoints(),
          "--topic=" + topic,
          "--group=" + group,
          "--db=" + url,
          "--dedup-key=key",
          "--session-time-zone=UTC",
          "--handlers-path="
              + Path.of(getClass().getProtectionDomain().getCodeSource().getLocation().toURI()));
      arguments.addAll(workerOptions);
      return arguments;
    }
  }

  private final BenchmarkEnvironment environment;
  private final Contender contender;
  private final Load load;
  private final Topic topic;
  private final Settings settings;
  private final DatabaseServer server;
  private final String name;
  private final String url;
  private final HandlerTable table;
  private final ConsumerOperations operations;
  private final Optional<DelayProxy> proxy;
  private final List<JavaProcess> processes = new ArrayList<>();
  private int starts;

  /** Creates the consumer group and the database, but starts no process yet. */
  public ConsumerGroup(
      BenchmarkEnvironment environment,
      Contender contender,
      Load load,
      Topic topic,
      DatabaseProduct product,
      Settings settings)
      throws IOException {
    this.environment = environment;
    this.contender = contender;
    this.load = load;
    this.topic = topic;
    this.settings = settings;
    this.server = environment.server(product).orElseThrow();
    this.name = environment.createGroup();
    String direct = environment.createDatabase(product, name);
    this.operations = new ConsumerOperations(Jdbi.create(direct));
    this.table = new HandlerTable(direct);
    int port = URI.create(direct.substring("jdbc:".length())).getPort();
    this.proxy =
        settings.delay().isPresent()
            ? Optional.of(new DelayProxy(port, settings.delay().get()))
            : Optional.empty();
    this.url =
        proxy.map(it -> direct.replace(":" + port + "/", ":" + it.port() + "/")).orElse(direct);
  }

  public Topic topic() {
    return topic;
  }

  public HandlerTable table() {
    return table;
  }

  Load load() {
    return load;
  }

  boolean isWorker() {
    return contender.isWorker();
  }

  /** Starts one more process. */
  void start() throws IOException, URISyntaxException {
    start(List.of(), 0);
  }

  JavaProcess start(List<String> javaOptions, int httpPort, String... options)
      throws IOException, URISyntaxException {
    List<String> arguments = JavaProcess.consumerOptions(settings.heap());
    arguments.add("-D" + Work.LOAD_PROPERTY + "=" + load);
    arguments.addAll(javaOptions);
    arguments.addAll(
        switch (contender.program) {
          case LISTENER -> listenerArguments();
          case WORKER -> workerArguments(httpPort);
          case SERVICE -> serviceArguments();
        });
    arguments.addAll(contender.options);
    Collections.addAll(arguments, options);
    Path log = environment.file(name + "-" + starts++ + ".log");
    JavaProcess process =
        JavaProcess.start(
            log,
            Redirect.appendTo(log.toFile()),
            environment.compilerPriority(),
            arguments,
            load.tracing(environment.spanCollector()));
    processes.add(process);
    return process;
  }

  /**
   * Starts a process for a crash. Many run side by side, so it uses only the quick JIT compiler.
   *
   * @param trap a file that its handler deletes, to show that it is running
   * @param httpPort the port of a worker's {@code /readyz}, or 0 for any
   */
  public JavaProcess startWithTrap(Path trap, int httpPort) throws IOException, URISyntaxException {
    return start(
        List.of("-XX:TieredStopAtLevel=1", "-D" + Work.TRAP_PROPERTY + "=" + trap), httpPort);
  }

  private List<String> listenerArguments() {
    return List.of(
        "-cp",
        System.getProperty("java.class.path"),
        ListenerMain.class.getName(),
        contender.name(),
        contender.usesProxy() ? environment.endpoints() : environment.nameServer(),
        topic.name(),
        name,
        url,
        Integer.toString(settings.concurrency()));
  }

  private List<String> workerArguments(int httpPort) throws URISyntaxException {
    List<String> arguments = settings.workerArguments(environment, topic.name(), name, url);
    Collections.addAll(arguments, "--http-port=" + httpPort, "--concurrency=" + concurrency());
    return arguments;
  }

  private int concurrency() {
    if (load == Load.SLOW) {
      return 200;
    }
    return contender == Contender.PULL_64 ? 64 : settings.concurrency();
  }

  private List<String> serviceArguments() {
    List<String> arguments = new ArrayList<>();
    Collections.addAll(
        arguments,
        "-D" + Work.WAIT_PROPERTY + "=" + load.waitMillis,
        "-jar",
        settings.serviceJar().toString(),
        "--topic=" + topic.name(),
        "--group=" + name,
        "--rocketmq.name-server=" + environment.nameServer(),
        "--spring.datasource.url=" + url);
    // A non-transactional listener gets the old listener's pool. Otherwise handlers get half of it.
    int poolSize = (contender == Contender.STEP_ONE ? 1 : 2) * settings.concurrency();
    arguments.add("--spring.datasource.hikari.maximum-pool-size=" + poolSize);
    return arguments;
  }

  /**
   * Pauses or resumes the consumers. Suspending their processes instead would let their queue locks
   * expire, and leave transactions open that slow down the others.
   */
  void setPaused(boolean paused) throws Exception {
    if (contender.isListener()) {
      for (JavaProcess listener : processes) {
        listener.send(paused ? ListenerMain.PAUSE : ListenerMain.RESUME);
      }
    } else if (paused) {
      operations.pause(name, OPERATOR, Optional.empty());
      await(this::areIdle, Duration.ofMillis(200));
    } else {
      operations.resume(name, OPERATOR);
    }
  }

  /** Does not ask for confirmations of the pause, which a baseline of 1.2.0 never gives. */
  private boolean areIdle() {
    return operations.status(name).workers().stream()
        .filter(WorkerRow::isAlive)
        .allMatch(worker -> worker.state() == WorkerState.PAUSED && worker.running() == 0);
  }

  /** Runs the operator's command that redrives all parked groups. */
  void redriveAll() throws IOException, InterruptedException {
    JavaProcess.run(
        settings.workerJar(),
        environment.file(name + "-redrive.log"),
        "groups",
        "redrive",
        "--all-parked",
        "--db=" + url,
        "--group=" + name);
  }

  /** Ends a process with SIGKILL. */
  public void kill(JavaProcess process) {
    process.close();
    processes.remove(process);
  }

  /** Starts a worker, kills it during a pause, and ends the pause. */
  public void killPausedWorker() throws Exception {
    JavaProcess worker = start(List.of(), 0);
    await(() -> !areIdle(), Duration.ofMillis(200));
    setPaused(true);
    kill(worker);
    setPaused(false);
  }

  /** Returns the number of messages before the offsets that the broker has stored. */
  long acknowledged() throws IOException {
    return topic.size() - environment.lag(name, topic.name());
  }

  /** Returns the clock and the costs so far, with the number of messages that was then reached. */
  Drain totals(Callable<Long> messages) throws Exception {
    double consumerCpu = processes.stream().mapToDouble(JavaProcess::cpuSeconds).sum();
    double brokerCpu = environment.brokerCpuSeconds();
    double databaseCpu = server.cpuSeconds();
    long roundTrips = proxy.map(DelayProxy::roundTrips).orElse(0L);
    // A query sees the rows of its start, however long it takes.
    double seconds = System.nanoTime() / 1e9;
    return new Drain(messages.call(), seconds, consumerCpu, brokerCpu, databaseCpu, roundTrips);
  }

  /**
   * Returns the totals without the JIT compilers, whose work ends in a process that runs all day.
   */
  Drain warmTotals(long messages) throws Exception {
    return totals(() -> messages).minus(compilerTotals());
  }

  /** Repeats a step until the compilers are quiet, or the limit is reached. */
  WarmUp warmUp(WarmUp.Step step, Duration limit) throws Exception {
    WarmUp warmUp = WarmUp.run(step, limit, () -> compilerTotals().cpu(), System::nanoTime);
    report(WarmUp.describe(List.of(warmUp)));
    return warmUp;
  }

  void report(String progress) {
    environment.report("%s: %s", contender.label(), progress);
  }

  Drain compilerTotals() throws IOException {
    double consumers = 0;
    for (JavaProcess process : processes) {
      consumers += process.compilerCpuSeconds();
    }
    return new Drain(0, 0, consumers, environment.brokerCompilerCpuSeconds(), 0, 0);
  }

  /** Returns the heap of the first process after a full garbage collection. */
  public double liveHeapMib() throws IOException, InterruptedException {
    return processes.getFirst().liveHeapMib();
  }

  /** Polls a condition, and throws if a process ends, or stalls. */
  public void await(Callable<Boolean> condition, Duration interval) throws Exception {
    long start = System.nanoTime();
    while (!condition.call()) {
      processes.forEach(JavaProcess::requireAlive);
      if (System.nanoTime() - start > MAX_WAIT.toNanos()) {
        throw new IllegalStateException(
            contender.label() + " has stalled: " + processes.getFirst().logTail());
      }
      TimeUnit.NANOSECONDS.sleep(interval.toNanos());
    }
  }

  /** Throws unless Lanekeeper has applied its messages once and in order. A listener may repeat. */
  public void verify() {
    if (!contender.isListener() && table.violations() > 0) {
      throw new IllegalStateException(
          contender.label() + " has lost, repeated or reordered a message");
    }
  }

  @Override
  public void close() throws IOException {
    processes.forEach(JavaProcess::close);
    table.close();
    if (proxy.isPresent()) {
      proxy.get().close();
    }
    server.drop(name);
  }
}
