package dev.lanekeeper.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.example.steps.ArrivalsHandler;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.StepsJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A packaged worker with its own consumer group and database, and a handler from a jar. */
final class ClusterWorker implements AutoCloseable {
  static final String ADMIN = "--name-server=localhost:9876";

  final String mode;
  final Programs programs;
  private final LedgerDatabase database;
  private final Map<String, String> environment;
  private final Path handler;
  private final String endpoints;
  private @Nullable JavaProcess process;

  ClusterWorker(StockCluster cluster, String topic, String mode, Map<String, String> environment)
      throws IOException {
    String group = topic + "-" + mode;
    Path folder = Files.createDirectory(cluster.folder().resolve(group));
    this.mode = mode;
    this.environment = environment;
    this.endpoints = cluster.endpoints();
    this.programs = new Programs(folder, endpoints, topic, group, environment);
    this.handler = StepsJar.build(folder, ArrivalsHandler.class);
    this.database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute(ArrivalsHandler.CREATE_TABLE);
    database.execute("alter table arrival add applied_at timestamptz default clock_timestamp()");
  }

  void start(String... options) {
    Stream<String> common =
        Stream.of(
            "--mode=" + mode,
            "--handler=arrivals",
            "--handlers-path=" + handler,
            "--dedup-key=key",
            "--on-reordered=apply");
    process =
        programs.workerProcess(
            database, Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    awaitLog("metrics at");
  }

  JavaProcess process() {
    return Objects.requireNonNull(process);
  }

  void awaitLog(String text) {
    await()
        .atMost(StockCluster.TIMEOUT)
        .until(() -> process().stderr().contains(text) || !process().isAlive());
    assertThat(process().stderr()).contains(text);
  }

  void awaitMetric(String prefix, Predicate<Double> condition) {
    await(prefix)
        .atMost(StockCluster.TIMEOUT)
        .pollInterval(Duration.ofSeconds(2))
        .until(
            () -> {
              try (HealthWatch health = HealthWatch.of(process())) {
                return health.metric(prefix);
              }
            },
            condition);
  }

  ProgramResult command(String... arguments) throws InterruptedException {
    return environment.isEmpty()
        ? programs.operate(database, arguments)
        : programs.operate(environment, database, arguments);
  }

  /** Runs a command that has to succeed. */
  void operate(String... arguments) throws InterruptedException {
    ProgramResult result = command(arguments);
    assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isZero();
  }

  DoctorReport doctor(String... options) throws InterruptedException {
    Stream<String> common =
        Stream.of("doctor", "--handler=ledger", "--output=json", "--endpoints=" + endpoints);
    ProgramResult result =
        command(Stream.concat(common, Stream.of(options)).toArray(String[]::new));
    return new DoctorReport(result.exitCode(), result.stdout());
  }

  /** Returns the numbers of a group's messages in the order in which the handler wrote them. */
  List<Integer> applied(Load.Group group) {
    return database
        .query(
            "select split_part(id, '/', 2) from arrival where id like '"
                + group.name()
                + "/%' order by number")
        .stream()
        .map(Integer::valueOf)
        .toList();
  }

  /** Returns how many messages of a group the history reports as reordered. */
  int reported(Load.Group group) {
    return Integer.parseInt(
        database
            .query(
                "select coalesce(sum(times), 0) from group_history where event = 'reordered'"
                    + " and message_group = '"
                    + group.name()
                    + "'")
            .get(0));
  }

  /** Returns the median time from sending to the handler, without the first messages. */
  Duration medianDelay(Load load, int warmUp) {
    List<Duration> delays = new ArrayList<>();
    database.use(jdbi ->
        jdbi.useHandle(handle ->
            handle
                .select("select id, applied_at from arrival order by number offset ?", warmUp)
                .map((row, _) ->
                    Duration.between(
                        load.sentAt(row.getString(1)), row.getTimestamp(2).toInstant()))
                .forEach(delays::add)));
    Collections.sort(delays);
    return delays.get(delays.size() / 2);
  }

  @Override
  public void close() {
    if (process != null) {
      process.close();
    }
  }
}
