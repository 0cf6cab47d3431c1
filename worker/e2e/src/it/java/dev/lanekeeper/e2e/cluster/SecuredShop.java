package dev.lanekeeper.e2e.cluster;

import static dev.lanekeeper.e2e.cluster.ClusterWorker.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.engine.Lanekeeper;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.StepsJar;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.StaticSessionCredentialsProvider;
import org.awaitility.core.ThrowingRunnable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An application with an outbox and two workers, in which each program has only its {@link
 * DocumentedRights}. Every step ends with all events applied once and in order. Not thread-safe.
 */
final class SecuredShop implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String TOPIC = "orders";
  private static final String GROUP = "shop";
  private static final String REASON = "--reason=incident";
  private static final int ORDERS = 8;

  private final Instant start = Instant.now();
  private final RestartablePostgres server = RestartablePostgres.start();
  private final LedgerDatabase administrator = new LedgerDatabase(server);
  private final FaultProxy wayToNameServer = FaultProxy.forwardingTo(StockCluster.NAME_SERVER);
  private final List<JavaProcess> workers = new ArrayList<>();
  private final String endpoints;
  private final Path folder;
  private final Programs programs;
  private final DocumentedRights rights;
  private final LedgerDatabase database;
  private final Map<String, String> sender;
  private final Map<String, String> reader;
  private final Map<String, String> rewinder;

  /** The number of events that each order has got. */
  private int rounds;

  SecuredShop(StockCluster cluster) throws IOException {
    this.endpoints = cluster.endpoints();
    this.folder = Files.createDirectory(cluster.folder().resolve(GROUP));
    this.programs = new Programs(folder, endpoints, TOPIC, GROUP, Map.of());
    cluster.admin("updateTopic -c DefaultCluster -r 4 -w 4 -a +message.type=FIFO -t " + TOPIC);
    cluster.admin("updateSubGroup -c DefaultCluster -o true -r 10000 -g " + GROUP);
    administrator.execute(StepsJar.CREATE_DONE);
    administrator.execute("create table event (position serial, order_id int, number int)");
    this.database = new LedgerDatabase(DocumentedRights.databaseUser(administrator));
    this.rights = new DocumentedRights(cluster, TOPIC, GROUP);
    this.sender = rights.brokerUser("sender", "sending");
    this.reader = rights.brokerUser("reader", "doctor", "dead letters");
    this.rewinder = rights.brokerUser("rewinder", "rewind", "dead letters");
  }

  void runMainJob() throws Exception {
    startWorker(reader, "--mode=simple");
    startWorker(rewinder, "--mode=push", "--on-lost-commits=rewind");
    workers.forEach(worker -> worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING));

    sendRounds(3);

    awaitAllApplied();
    assertThat(logs()).doesNotContain("access denied", "permission denied");
  }

  void runDoctor() throws Exception {
    ProgramResult result =
        programs.operate(
            reader,
            database,
            "doctor",
            "--handler=ledger",
            "--output=json",
            "--endpoints=" + endpoints,
            ADMIN);

    DoctorReport report = new DoctorReport(result.exitCode(), result.stdout());
    assertThat(report.exitCode()).as(result.stdout() + result.stderr()).isZero();
    report.assertFinding("note", "cluster", "not checked", "List on all groups");
    for (String check : List.of("cluster", "retention", "broker durability")) {
      report.assertFinding("note", check, "not checked", "Get on the cluster");
    }
    report.assertFinding("ok", "start offset", "skips no message");
    report.assertFinding("ok", "retry topic", "no message waits");
    assertThat(report.text()).doesNotContain("not known", "denied");
  }

  void redriveAParkedGroup() throws Exception {
    administrator.execute("alter table event add constraint bug check (order_id <> 0) not valid");
    sendRounds(2);
    awaitThat(() -> assertThat(programs.groups(database, "list")).contains("order-0", "parked"));
    administrator.execute("alter table event drop constraint bug");

    programs.groups(database, "redrive", "order-0", REASON);

    awaitAllApplied();
  }

  void rewindToTheStart() throws Exception {
    String[] rewind = {"rewind", "--to=" + start, ADMIN, REASON};
    operate("pause", REASON);
    assertThat(programs.operate(reader, database, rewind).stderr()).contains("access denied");

    assertSuccess(programs.operate(rewinder, database, rewind));
    operate("resume");

    String duplicates = "lanekeeper_messages_total{fate=\"duplicate\"";
    awaitThat(() ->
        assertThat(metric(duplicates).stream().reduce(0.0, Double::sum))
            .isGreaterThanOrEqualTo(rounds * ORDERS));
    awaitAllApplied();
  }

  /** The restore loses applied events, and sets the outbox's numbers back. */
  void restoreTheDatabase() throws Exception {
    Map<String, String> resyncer = rights.brokerUser("resyncer", "outbox resync");
    Path backup = server.backUp();
    sendRounds(2);
    awaitAllApplied();

    server.restore(backup);

    workers.get(1).awaitLog(TIMEOUT, "rewound the consumer group");
    awaitAllApplied();
    List<String> resync = new ArrayList<>(List.of("-jar", Jars.worker().toString()));
    resync.addAll(List.of("outbox", "resync", "--since=" + start, ADMIN));
    resync.addAll(List.of("--topic=" + TOPIC, "--db=" + database.url()));
    ProgramResult resynced = JavaProcess.start(folder, resyncer, resync).await(TIMEOUT);
    assertThat(resynced.stderr()).contains("changed " + ORDERS + " message groups");
    sendRounds(2);
    awaitAllApplied();
  }

  /** The proxy still reaches the NameServer, so messages continue. */
  void cutOffTheNameServer() throws Exception {
    operate("pause", REASON);
    sendRounds(1);
    awaitThat(() -> {
      assertThat(metric("lanekeeper_backlog{")).containsOnly((double) ORDERS);
      assertThat(metric("lanekeeper_unfinished_oldest_seconds")).allMatch(age -> age > 0);
      assertThat(status().path("backlog").asInt()).isEqualTo(ORDERS);
    });

    wayToNameServer.set(FaultProxy.Fault.REFUSING);

    awaitThat(() -> {
      for (String gauge :
          List.of("backlog{", "backlog_oldest_seconds", "unfinished_oldest_seconds")) {
        assertThat(metric("lanekeeper_" + gauge)).as(gauge).allMatch(value -> value.isNaN());
      }
      assertThat(status().path("backlog").isNumber()).isFalse();
    });
    operate("resume");
    awaitAllApplied();
    awaitThat(() -> assertThat(status().path("state").asString()).isEqualTo("unknown"));
    assertThat(programs.operate(database, "status").stdout())
        .contains("backlog: unknown")
        .doesNotContain("Nothing is stuck");

    wayToNameServer.set(FaultProxy.Fault.NONE);

    awaitThat(() -> {
      assertThat(metric("lanekeeper_backlog{")).containsOnly(0.0);
      assertThat(status().path("state").asString()).isEqualTo("ok");
    });
  }

  private void startWorker(Map<String, String> user, String... options) throws IOException {
    List<String> all = new ArrayList<>(List.of(options));
    all.add("--handlers-path=" + StepsJar.build(Files.createTempDirectory(folder, "handler")));
    all.addAll(List.of("--handler=steps", "--max-attempts=1", JavaProcess.JSON_LOG));
    all.add("--name-server=" + wayToNameServer.endpoints());
    workers.add(programs.with(user).workerProcess(database, all.toArray(String[]::new)));
  }

  /** Runs the application until it has sent this many further events of each order. */
  private void sendRounds(int count) throws SQLException {
    ClientConfiguration broker =
        ClientConfiguration.newBuilder()
            .setEndpoints(endpoints)
            .enableSsl(false)
            .setRequestTimeout(Duration.ofSeconds(20))
            .setCredentialProvider(
                new StaticSessionCredentialsProvider(
                    sender.get("LANEKEEPER_ACCESS_KEY"), sender.get("LANEKEEPER_SECRET_KEY")))
            .build();
    try (Database pool = Database.openShared(TestDatabases.settings(database.url()));
        Lanekeeper application =
            Lanekeeper.builder(pool.dataSource()).broker(broker).relay(TOPIC).build()) {
      application.start();
      for (int number = rounds + 1; number <= rounds + count; number++) {
        for (int order = 0; order < ORDERS; order++) {
          String group = "order-" + order;
          String steps =
              "sql insert into event (order_id, number) values (%d, %d)".formatted(order, number);
          pool.jdbi()
              .useTransaction(
                  handle -> application.outbox().send(handle, TOPIC, group, "steps", steps));
        }
      }
      rounds += count;
      awaitThat(() ->
          assertThat(administrator.query("select 1 from outbox where sent_at is null")).isEmpty());
    }
  }

  private void awaitAllApplied() {
    String numbers =
        IntStream.rangeClosed(1, rounds)
            .mapToObj(Integer::toString)
            .collect(Collectors.joining(" "));
    String numbersOfEachOrder =
        "select string_agg(number::text, ' ' order by position) from event group by order_id";
    awaitThat(() ->
        assertThat(administrator.query(numbersOfEachOrder))
            .as(this::logs)
            .hasSize(ORDERS)
            .containsOnly(numbers));
  }

  /** Returns the value in each worker. */
  private List<Double> metric(String prefix) {
    List<Double> values = new ArrayList<>();
    for (JavaProcess worker : workers) {
      try (HealthWatch health = HealthWatch.of(worker)) {
        values.add(health.metric(prefix));
      }
    }
    return values;
  }

  private JsonNode status() {
    return JsonMapper.shared()
        .readTree(programs.operate(database, "status", "--output=json").stdout());
  }

  private void operate(String... command) {
    assertSuccess(programs.operate(database, command));
  }

  private static void assertSuccess(ProgramResult result) {
    assertThat(result.exitCode()).as(result.stdout() + result.stderr()).isZero();
  }

  private static void awaitThat(ThrowingRunnable assertion) {
    await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
  }

  private String logs() {
    return workers.stream().map(JavaProcess::stderr).collect(Collectors.joining("\n"));
  }

  @Override
  public void close() {
    workers.forEach(JavaProcess::close);
    wayToNameServer.close();
    server.close();
  }
}
