package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.consumer.CommitLog;
import dev.lanekeeper.benchmark.consumer.ConsumerMain;
import dev.lanekeeper.benchmark.consumer.ConsumerSettings;
import dev.lanekeeper.benchmark.consumer.Subject;
import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;

/** Consumer processes that share a topic and a database of their own. Not thread-safe. */
final class WorkerSet implements AutoCloseable {

  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(60);

  private final BenchmarkEnvironment environment;
  private final Workload workload;
  private final Subject subject;
  private final DatabaseProduct product;

  private final String name;
  private final String databaseUrl;
  private final List<CommitLog> logs = new ArrayList<>();
  private final List<JavaProcess> processes = new ArrayList<>();

  /** Creates the topic and the database, but starts no process yet. */
  WorkerSet(
      BenchmarkEnvironment environment,
      Workload workload,
      Subject subject,
      DatabaseProduct product,
      int queues)
      throws IOException {

    this.environment = environment;
    this.workload = workload;
    this.subject = subject;
    this.product = product;
    this.name = environment.createTopic(queues);
    this.databaseUrl = environment.createDatabase(product, name);
  }

  /**
   * Starts processes whose handler delays some events while the file {@code delaySwitch} exists.
   *
   * @param messages the maximum number of messages that will be sent
   */
  void start(int workers, int messages, Path delaySwitch) throws IOException {
    for (int number = 1; number <= workers; number++) {
      Path log = environment.file(name + "-" + number + ".commits");
      logs.add(CommitLog.create(log, 2 * messages));
      ConsumerSettings settings =
          new ConsumerSettings(
              subject,
              subject.pulls() ? environment.nameServer() : environment.endpoints(),
              name,
              databaseUrl,
              workload.concurrency,
              log,
              workload.workerOptions,
              delaySwitch);
      List<String> arguments = JavaProcess.consumerOptions(workload.heap);
      Collections.addAll(
          arguments,
          "-cp",
          System.getProperty("java.class.path"),
          ConsumerMain.class.getName(),
          settings.toArgument());
      processes.add(
          JavaProcess.start(
              environment.file(name + "-" + number + ".log"),
              Redirect.DISCARD,
              environment.compilerPriority(),
              arguments));
    }
  }

  /**
   * Returns the latencies, in milliseconds, of all messages committed since the given time, which
   * is a value of {@link CommitLog#nowMicros}.
   */
  List<Double> latenciesSince(long micros) {
    return logs.stream()
        .flatMap(log ->
            IntStream.range(0, log.size())
                .filter(commit -> log.committedMicros(commit) >= micros)
                .mapToObj(commit -> log.latencyMicros(commit) / 1e3))
        .toList();
  }

  /** Returns whether every process has committed a message. */
  boolean allHaveCommitted() {
    return logs.stream().allMatch(log -> log.size() > 0);
  }

  String databaseUrl() {
    return databaseUrl;
  }

  /**
   * Waits until all processes together have made the given number of commits since they started.
   */
  void await(int commits) throws InterruptedException {
    await(this::committed, commits);
  }

  /** Waits until a counter reaches the target, and throws if it stalls for a minute. */
  void await(IntSupplier counter, int target) throws InterruptedException {
    if (!reaches(counter, target, STALL_TIMEOUT)) {
      throw new IllegalStateException(
          "no progress for a minute after "
              + counter.getAsInt()
              + " of "
              + target
              + ": "
              + processes.getFirst().logTail());
    }
  }

  /** Waits until a counter reaches the target, and returns false if it stalls before that. */
  boolean reaches(IntSupplier counter, int target, Duration stallTimeout)
      throws InterruptedException {
    int lastCount = -1;
    long lastProgressAt = System.nanoTime();
    for (int count = counter.getAsInt(); count < target; count = counter.getAsInt()) {
      if (count > lastCount) {
        lastCount = count;
        lastProgressAt = System.nanoTime();
      } else if (System.nanoTime() - lastProgressAt > stallTimeout.toNanos()) {
        return false;
      }
      processes.forEach(JavaProcess::requireAlive);
      TimeUnit.MILLISECONDS.sleep(5);
    }
    return true;
  }

  private int committed() {
    return logs.stream().mapToInt(CommitLog::size).sum();
  }

  /** Returns the name shared by the topic, the consumer group and the database. */
  String name() {
    return name;
  }

  @Override
  public void close() {
    processes.forEach(JavaProcess::close);
    environment.server(product).ifPresent(server -> server.drop(name));
  }
}
