package dev.lanekeeper.benchmark.throughput;

import dev.lanekeeper.benchmark.environment.BenchmarkEnvironment;
import dev.lanekeeper.benchmark.environment.DatabaseServer;
import dev.lanekeeper.benchmark.environment.JavaProcess;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.operate.ConsumerOperations;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Two workers with the {@link SoakHandler}, their topics and their database. Apart from short
 * retentions and automatic redrives, they have the default settings. Not thread-safe.
 */
public final class Soak implements AutoCloseable {
  private static final int WORKERS = 2;
  private static final int MAX_BACKLOG = 50_000;
  private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(5);
  private static final Duration RETENTION = Duration.ofSeconds(30);

  /** Leaves out the outbox, because {@code worker.jar} cannot shorten its retention. */
  private static final String TABLES =
      """
      select table_name from information_schema.tables
       where table_schema in ('public', ?) and table_name not like 'outbox%'
      """;

  private final List<JavaProcess> workers = new ArrayList<>();
  private final DatabaseServer server;
  private final String name;
  private final Backlog backlog;
  private final Handle database;
  private final SoakTable done;
  private final ConsumerOperations operations;
  private final List<String> tables;
  private long sent;
  private long lastSendTime = System.nanoTime();

  /** Starts the workers. */
  public Soak(
      BenchmarkEnvironment environment, DatabaseProduct product, ConsumerGroup.Settings settings)
      throws Exception {
    this.server = environment.server(product).orElseThrow();
    this.name = environment.createTopic(settings.queues());
    this.backlog = new Backlog(environment.nameServer());
    String url = environment.createDatabase(product, name);
    this.database = Jdbi.open(url);
    this.tables = database.select(TABLES, name).mapTo(String.class).list();
    this.done = new SoakTable(database, RETENTION);
    this.operations = new ConsumerOperations(Jdbi.create(url));
    List<String> arguments = JavaProcess.consumerOptions(settings.heap());
    arguments.add(
        "-D" + SoakHandler.EVENTS_PROPERTY + "=" + environment.createTopic(settings.queues()));
    arguments.addAll(settings.workerArguments(environment, name, name, url));
    String retention = RETENTION.toSeconds() + "s";
    Collections.addAll(
        arguments,
        "--http-port=0",
        "--concurrency=" + settings.concurrency(),
        "--handler=" + SoakHandler.NAME,
        "--redrive-after=20s,20s,20s",
        "--redelivery-horizon=" + retention,
        "--inbox-retention=" + retention,
        "--id-retention=" + retention,
        "--group-retention=" + retention);
    for (int number = 0; number < WORKERS; number++) {
      Path log = environment.file(name + "-" + number + ".log");
      workers.add(
          JavaProcess.start(
              log, Redirect.appendTo(log.toFile()), environment.compilerPriority(), arguments));
    }
  }

  /**
   * Sends a few hundred messages, or waits briefly if enough are sent or the workers are behind.
   */
  public void sendUpTo(long total) throws Exception {
    workers.forEach(JavaProcess::requireAlive);
    if (sent < total && sent - query(HandlerTable.HIGHEST_ID) < MAX_BACKLOG) {
      sent += backlog.sendOrders(name);
      lastSendTime = System.nanoTime();
    } else if (sent < total && System.nanoTime() - lastSendTime > DRAIN_TIMEOUT.toNanos()) {
      throw new IllegalStateException(
          "the workers have stalled: " + workers.stream().map(JavaProcess::logTail).toList());
    } else {
      TimeUnit.MILLISECONDS.sleep(50);
    }
  }

  public long sent() {
    return sent;
  }

  /** Counts the rows of each of Lanekeeper's tables. */
  public Map<String, Long> rows() {
    return tables.stream()
        .collect(Collectors.toMap(table -> table, table -> query("select count(*) from " + table)));
  }

  /** Returns whether {@code status} would say that messages are late. */
  public boolean isCalledLate() {
    return operations.status(name).longestWait().isLate();
  }

  public List<JavaProcess> workers() {
    return List.copyOf(workers);
  }

  /** Waits for the remaining messages, and describes what is wrong in the handler's table. */
  public List<String> violations() throws InterruptedException {
    long expected = sent - Backlog.MESSAGES_PER_ORDER; // The first group stays parked.
    long start = System.nanoTime();
    while (done.applied() < expected && System.nanoTime() - start < DRAIN_TIMEOUT.toNanos()) {
      TimeUnit.SECONDS.sleep(1);
    }
    return done.violations(expected);
  }

  /** Counts how often a message was applied again after its id may have been forgotten. */
  public long repeatsAfterRetention() {
    return done.repeatsAfterRetention();
  }

  private long query(String sql) {
    return database.select(sql).mapTo(Long.class).one();
  }

  @Override
  public void close() {
    workers.forEach(JavaProcess::close);
    backlog.close();
    database.close();
    server.drop(name);
  }
}
