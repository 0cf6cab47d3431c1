package dev.lanekeeper.e2e.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.steps.ModelHandler;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.StepsJar;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Keeps the workers of a history running, like a service manager. They run in this JVM, unless a
 * fault sends them a signal. Not thread-safe.
 */
final class Workers implements AutoCloseable {
  /** Enough for an event that fails twice, and is then killed twice while it runs in isolation. */
  static final int MAX_ATTEMPTS = 5;

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  private final Scenario scenario;
  private final Servers servers;
  private final Programs programs;
  private final Path goodRelease;
  private final Path badRelease;
  private final Path sendingRelease;
  private final List<RunningProgram> running = new ArrayList<>();
  private final List<RunningProgram> started = new ArrayList<>();
  private List<String> deployedOptions = List.of();

  Workers(Scenario scenario, Servers servers, Programs programs, Path folder) throws IOException {
    boolean takesBatches = scenario.setup().handler() == Setup.Handler.BATCH;
    this.scenario = scenario;
    this.servers = servers;
    this.programs = programs;
    this.sendingRelease = StepsJar.build(folder, ModelHandler.Sending.class);
    this.goodRelease =
        StepsJar.build(folder, takesBatches ? ModelHandler.Batches.class : ModelHandler.class);
    this.badRelease =
        StepsJar.build(
            folder, takesBatches ? ModelHandler.BadBatches.class : ModelHandler.BadRelease.class);
  }

  /** Returns the option that selects the handler. */
  String goodRelease() {
    return "--handlers-path=" + goodRelease;
  }

  /** Returns the option that selects a handler in which every message fails. */
  String badRelease() {
    return "--handlers-path=" + badRelease;
  }

  /** Returns the option that selects a handler with follow-up events. */
  String sendingRelease() {
    return "--handlers-path=" + sendingRelease;
  }

  private String[] options(List<String> overrides) {
    Stream<String> usual =
        Stream.of(
            "--mode=" + scenario.setup().mode(),
            goodRelease(),
            "--handler=model",
            "--dedup-key=key",
            "--name-server=" + servers.broker.nameServer(),
            "--on-lost-commits=rewind",
            JavaProcess.JSON_LOG,
            "--max-attempts=" + MAX_ATTEMPTS,
            "--concurrency=" + Setup.CONCURRENCY,
            "--backoff-initial=10ms",
            "--backoff-max=100ms",
            "--defer-after=50ms",
            "--max-deferred=" + scenario.maxDeferred(),
            "--messages-per-transaction=" + scenario.setup().messagesPerTransaction(),
            "--cautious-start=30s"); // Lets messages share transactions again between the faults.
    Map<String, String> byName = new LinkedHashMap<>();
    Stream.concat(usual, overrides.stream())
        .forEach(option -> byName.put(option.split("=", 2)[0], option));
    return byName.values().toArray(String[]::new);
  }

  /** Starts workers until the usual number runs, and waits for them. */
  void fillUp() {
    add(scenario.setup().workers() - running.size());
    awaitReceiving();
  }

  /** Starts further workers. Those that replace a failed one get the same options. */
  void add(int count, String... overrides) {
    deployedOptions = List.of(overrides);
    for (int i = 0; i < count; i++) {
      running.add(start());
    }
  }

  /** Starts a further worker that has its own way to a server. */
  RunningProgram addWith(FaultProxy toBroker, LedgerDatabase database, String... overrides) {
    RunningProgram worker = start(toBroker, database, List.of(overrides));
    running.add(worker);
    return worker;
  }

  private RunningProgram start() {
    return start(servers.toBroker(), servers.databaseOfWorkers(), deployedOptions);
  }

  private RunningProgram start(
      FaultProxy toBroker, LedgerDatabase database, List<String> overrides) {
    RunningProgram worker = programs.through(toBroker).worker(database, options(overrides));
    started.add(worker);
    return worker;
  }

  /** Starts a further worker as a process, and waits for it. */
  JavaProcess addProcess(String... overrides) {
    JavaProcess worker = startProcess(Map.of(), overrides);
    running.add(worker);
    awaitReceiving();
    return worker;
  }

  /** Starts a worker that kills itself at {@code STEP:N}, and that is not replaced. */
  JavaProcess startDying(String faultPoint, String... overrides) {
    return startProcess(Map.of("JDK_JAVA_OPTIONS", "-Dlanekeeper.fault=" + faultPoint), overrides);
  }

  private JavaProcess startProcess(Map<String, String> environment, String... overrides) {
    JavaProcess worker =
        programs
            .through(servers.toBroker())
            .with(environment)
            .workerProcess(servers.databaseOfWorkers(), options(List.of(overrides)));
    started.add(worker);
    return worker;
  }

  /** Returns a worker as a process. If it runs in this JVM, a process first takes its place. */
  JavaProcess asProcess(int number) throws InterruptedException {
    int index = number % running.size();
    if (running.get(index) instanceof JavaProcess process) {
      return process;
    }
    stop(List.of(running.get(index)));
    JavaProcess process = startProcess(Map.of());
    running.set(index, process);
    awaitReceiving();
    return process;
  }

  /** Kills a worker with SIGKILL. */
  void kill(JavaProcess victim) throws InterruptedException {
    victim.kill();
    running.remove(victim);
  }

  /** Stops a worker, asserts a clean exit, and starts a replacement. */
  void restart(int number) throws InterruptedException {
    int index = number % running.size();
    stop(List.of(running.get(index)));
    running.set(index, start());
  }

  /** Stops all workers and asserts that they exit cleanly. */
  void stopAll() throws InterruptedException {
    stop(running);
    running.clear();
  }

  private static void stop(List<RunningProgram> workers) throws InterruptedException {
    for (RunningProgram worker : workers) {
      // Until a process has installed its signal handler, the JVM's default handler would end it.
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      worker.terminate();
    }
    for (RunningProgram worker : workers) {
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker::stderr).isZero();
    }
  }

  private void awaitReceiving() {
    running.forEach(worker -> worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING));
  }

  /** Returns how many workers a fatal message has ended, or is ending. */
  long fatalErrors() {
    return started.stream().filter(Workers::hasFatalError).count();
  }

  /** Returns whether all workers have started, and none is ending. */
  boolean areReceiving() {
    return running.stream()
        .allMatch(worker -> worker.count(LogEvent.RECEIVING) > 0 && !hasFatalError(worker));
  }

  private static boolean hasFatalError(RunningProgram worker) {
    return worker.stderr().contains("OutOfMemoryError");
  }

  /**
   * Restarts workers after a fatal message, and those that could not reach the broker or database.
   */
  void keepRunning() {
    for (int i = 0; i < running.size(); i++) {
      RunningProgram worker = running.get(i);
      if (!worker.isAlive()) {
        assertThat(hasFatalError(worker) || worker.count(LogEvent.RECEIVING) == 0)
            .as(() -> "a worker ended by itself:\n" + worker.stderr())
            .isTrue();
        running.set(i, start());
      }
    }
  }

  /** Returns how often an event was logged, also by workers that have ended. */
  long count(LogEvent event) {
    return started.stream().mapToLong(worker -> worker.count(event)).sum();
  }

  /** Returns the number of log lines with this text, for a state that has no event. */
  long countInLogs(String text) {
    return started.stream()
        .flatMap(worker -> worker.stderr().lines())
        .filter(line -> line.contains(text))
        .count();
  }

  /** Returns the last log lines of the latest workers. */
  String lastLines() {
    StringBuilder logs = new StringBuilder();
    for (RunningProgram worker : started.subList(Math.max(0, started.size() - 3), started.size())) {
      List<String> lines = worker.stderr().lines().toList();
      logs.append(worker.isAlive() ? "--- alive\n" : "--- ended\n");
      lines
          .subList(Math.max(0, lines.size() - 40), lines.size())
          .forEach(line -> logs.append(line).append('\n'));
    }
    return logs.toString();
  }

  @Override
  public void close() {
    started.forEach(RunningProgram::terminate);
    started.forEach(RunningProgram::close);
  }
}
