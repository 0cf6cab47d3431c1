package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.MySqlServer;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The Maven sample sends events and counts in {@code worker.jar}. A second consumer group applies
 * the events.
 */
@ExtendWith(BrokerExtension.class)
class FollowUpEventsIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final List<String> CUSTOMERS = List.of("ada", "bob", "cy", "di");
  private static final int PURCHASES = 40;
  private static final String UNSENT = "select number from outbox where sent_at is null";

  private final String name = "follow-up-" + UUID.randomUUID();
  private final String events = name + "-events";
  private final TestBroker broker;
  private final Path folder;
  private final Programs programs;
  private final String config;
  @AutoClose private final Sender sender;

  FollowUpEventsIT(TestBroker broker, @TempDir Path folder) throws Exception {
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    this.broker = broker;
    this.folder = folder;
    this.programs = new Programs(folder, broker, name, name);
    this.sender = new Sender(broker.endpoints(), name);
    this.config =
        "--config="
            + Files.write(
                folder.resolve("worker.properties"),
                List.of(
                    "handlers-path=" + Jars.pointsHandler(),
                    "handler=points",
                    "dedup-key=key",
                    "app.events-topic=" + events,
                    "app.points-per-unti=5"));
  }

  @Test
  void eventsAreAppliedOnceAndInOrderAfterAKill() throws Exception {
    killTheActiveRelay(database("POSTGRESQL"), "simple", false);
  }

  @ParameterizedTest
  @Tag("long")
  @CsvSource({
    "POSTGRESQL, push, true",
    "MYSQL, push, false",
    "MYSQL, simple, true",
    "H2, simple, false"
  })
  void eventsSurviveAKillOnEachDatabaseAndBesideASeparateRelay(
      String product, String mode, boolean separateRelay) throws Exception {
    killTheActiveRelay(database(product), mode, separateRelay);
  }

  private void killTheActiveRelay(LedgerDatabase database, String mode, boolean separateRelay)
      throws Exception {
    broker.createTopic(events, 2);
    broker.createGroup(events, true);
    String[] options = {config, "--mode=" + mode};
    boolean isEmbedded = database.product() == DatabaseProduct.H2;
    List<RunningProgram> others = new ArrayList<>();
    try (JavaProcess first = programs.workerProcess(database, options);
        HealthWatch health = HealthWatch.of(first)) {
      purchase(1, 1);
      first.awaitLog(TIMEOUT, "relaying topic " + events + ", epoch");
      await()
          .atMost(TIMEOUT)
          .until(() -> health.metric("points_changes_total") == CUSTOMERS.size());
      if (!isEmbedded) {
        others.add(programs.worker(database, options));
        others.get(0).awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      }
      if (separateRelay) {
        others.add(
            programs.startProducerTool("relay", "--db=" + database.url(), "--topic=" + events));
        others.get(1).awaitLog(TIMEOUT, "another relay");
      }

      purchase(2, PURCHASES / 2);
      first.kill();
      database.execute("update outbox_relay set held_until = current_timestamp"); // Saves 10 s.
      if (isEmbedded) {
        others.add(programs.worker(database, options));
      }
      purchase(PURCHASES / 2 + 1, PURCHASES);

      assertEventsArrive(PURCHASES);
      assertThat(database.query("select points from points_account"))
          .containsOnly(String.valueOf(PURCHASES));
    } finally {
      others.forEach(RunningProgram::close);
    }
  }

  @Test
  void eventsOfAMissingTopicWaitAndOnlyAWorkerThatTakesTheOutboxSendsThem() throws Exception {
    LedgerDatabase database = database("POSTGRESQL");
    database.execute("alter table points_account add constraint not_ada check (customer <> 'ada')");
    purchase(1, 1);
    assertThat(runUntilIdle(database, config, "--max-attempts=1"))
        .contains(
            "topic '" + events + "' does not exist",
            events + " has 3 unsent messages",
            "no handler has read app.points-per-unti;");
    assertThat(programs.operate(database, "status").stdout()).contains(events);

    broker.createTopic(events, 2);
    database.execute("alter table points_account drop constraint not_ada");
    programs.groups(database, "redrive", "ada", config, "--handler=points");
    assertThat(programs.operate(database, "config", "check", config).exitCode()).isZero();
    assertThat(
            programs
                .operate(database, "doctor", config, "--endpoints=" + broker.endpoints())
                .stdout())
        .contains("points (");
    runUntilIdle(database, "--dedup-key=key");
    assertThat(database.query(UNSENT)).hasSize(4);

    await()
        .atMost(TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(
            () -> new Sender(broker.endpoints(), events).close()); // The proxy caches routes.
    // The claim of a killed relay outlasts the idle time.
    database.execute(
        "insert into outbox_relay (topic, holder, epoch, held_until) values ('"
            + events
            + "', 'killed', 1, current_timestamp + interval '8 seconds')");
    runUntilIdle(database, config);
    assertThat(database.query(UNSENT)).isEmpty();
  }

  @Test
  @Tag("long")
  void pausedWorkerReleasesItsRelayUntilItResumes() throws Exception {
    broker.createTopic(events, 2);
    broker.createGroup(events, true);
    LedgerDatabase database = database("POSTGRESQL");
    try (RunningProgram worker = programs.worker(database, config)) {
      purchase(1, 1);
      worker.awaitLog(TIMEOUT, "relaying topic " + events + ", epoch");

      programs.operate(database, "pause", "--reason=new disk");
      await()
          .atMost(TIMEOUT)
          .until(() ->
              database
                  .query("select topic from outbox_relay where held_until > current_timestamp")
                  .isEmpty());
      programs.operate(database, "resume");
      purchase(2, 2);

      assertEventsArrive(2);
    }
  }

  private String runUntilIdle(LedgerDatabase database, String... options)
      throws InterruptedException {
    String[] all =
        Stream.concat(Stream.of(options), Stream.of("--until-idle=2s")).toArray(String[]::new);
    try (RunningProgram worker = programs.worker(database, all)) {
      return programs.drain(worker).stderr();
    }
  }

  private void assertEventsArrive(int perCustomer) throws InterruptedException {
    LedgerDatabase audit = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    audit.execute("create table audit (position serial, customer text, points int)");
    Programs consumers = new Programs(folder, broker, events, events);
    consumers.stopAfter(
        perCustomer * CUSTOMERS.size(),
        Fate.APPLIED,
        consumers.worker(audit, "--handler=" + Jars.testClasses().resolve("handlers/Audit.java")));
    for (String customer : CUSTOMERS) {
      assertThat(
              audit.query(
                  "select points from audit where customer = '" + customer + "' order by position"))
          .isEqualTo(IntStream.rangeClosed(1, perCustomer).mapToObj(Integer::toString).toList());
    }
  }

  private void purchase(int first, int last) {
    for (int i = first; i <= last; i++) {
      for (String customer : CUSTOMERS) {
        sender.sendPlain(
            customer,
            customer + i,
            "shop.purchase.completed.v1",
            "{\"customer\": \"" + customer + "\", \"amount\": \"1\"}");
      }
    }
  }

  private LedgerDatabase database(String product) throws Exception {
    LedgerDatabase database =
        product.equals("MYSQL")
            ? new LedgerDatabase(
                MySqlServer.shared().url("mariadb", name.replace('-', '_'))
                    + "&createDatabaseIfNotExist=true")
            : new LedgerDatabase(DatabaseProduct.valueOf(product), folder);
    database.execute(Files.readString(Checkout.ROOT.resolve("worker/samples/points/points.sql")));
    return database;
  }
}
