package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.DatabaseCluster;
import dev.lanekeeper.testing.DoctorReport;
import dev.lanekeeper.testing.GaleraCluster;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ReplicationGroup;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.SynchronousStandby;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two workers with default settings receive plain messages, while a cluster fails over to a node
 * that has not applied the last commits yet.
 */
@Tag("long")
@Isolated("it measures how long the workers wait")
@ExtendWith(BrokerExtension.class)
class DatabaseClustersIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /** Long enough for the workers to report an outage, and for their delays to grow. */
  private static final Duration TIME_BEHIND = Duration.ofSeconds(25);

  private static final Duration MAX_WAIT = Duration.ofSeconds(15);
  private static final int GROUPS = 12;
  private static final String CHECK = "database cluster";
  private static final String RULE = "one writing node at a time";

  private final TestBroker broker;
  private final String name = "cluster-" + UUID.randomUUID();

  @TempDir Path folder = Path.of("");

  DatabaseClustersIT(TestBroker broker) {
    this.broker = broker;
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void galeraFailsOverWithoutAPause(String mode) throws Exception {
    try (GaleraCluster cluster = new GaleraCluster()) {
      doctor(cluster.url()).assertFinding("note", CHECK, "Galera", RULE);

      failOver(cluster, mode);
    }
  }

  /** In the last row, the workers reach a node that is not elected. */
  @ParameterizedTest
  @CsvSource({"simple, 1, 2", "push, 1, 2", "simple, 2, 1"})
  void replicationGroupFailsOverWithoutAPause(String mode, int second, int third) throws Exception {
    try (ReplicationGroup group = new ReplicationGroup(0, second, third)) {
      assertThat(doctor(group.url()).text()).contains("database session").doesNotContain(CHECK);

      failOver(group, mode);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void synchronousStandbyIsPromotedWithoutAPause(String mode) throws Exception {
    try (SynchronousStandby servers = new SynchronousStandby()) {
      failOver(servers, mode);
    }
  }

  @Test
  void primaryThatLeavesItsGroupUsesNoAttempt() throws Exception {
    try (ReplicationGroup group = new ReplicationGroup(0, 1, 2)) {
      LedgerDatabase database = new LedgerDatabase(group.url());
      database.migrate();
      try (PlainStream stream = new PlainStream(folder, broker, name, 8, database);
          RunningProgram worker = stream.worker("--max-attempts=1")) {
        worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
        for (int i = 0; i < 50 * GROUPS; i++) {
          stream.send("group-" + i % GROUPS, "sleep 200");
        }

        group.stopReplicationOnFirstNode();

        stream.awaitApplied();
        assertThat(database.query("select last_error from held_message")).isEmpty();
      }
    }
  }

  @Test
  void loginsNeedAnOnlinePrimaryThatSeesAMajority() throws Exception {
    try (ReplicationGroup group = new ReplicationGroup(0, 1, 2)) {
      LedgerDatabase database = new LedgerDatabase(group.url());
      assertThat(database.query("select @@server_id")).containsExactly("1");

      group.stopReplicationOnFirstNode();
      group.makeFirstNodeWritable();
      assertThat(database.query("select @@server_id")).containsExactly("2");

      group.killThirdNode();
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThatThrownBy(() -> database.query("select @@server_id"))
                  .hasMessageContaining("majority"));
    }
  }

  @Test
  void doctorNamesTheMissingGrantAndTheRuleForSeveralPrimaries() throws Exception {
    try (ReplicationGroup group = new ReplicationGroup(0, 1, 2)) {
      group.revokeRight();
      DoctorReport refused = doctor(group.url());
      Matcher grant = Pattern.compile("grant select on [^\";]+").matcher(refused.text());
      assertThat(grant.find()).as(refused.text()).isTrue();
      assertThat(refused.exitCode()).isEqualTo(78);

      group.executeOnFirstNode(grant.group());
      group.switchToSeveralPrimaries();

      doctor(group.url()).assertFinding("note", CHECK, "several primaries", RULE);
    }
  }

  private void failOver(DatabaseCluster cluster, String mode) throws Exception {
    LedgerDatabase database = new LedgerDatabase(cluster.url());
    database.migrate();
    try (PlainStream stream = new PlainStream(folder, broker, name, 8, database);
        RunningProgram first = worker(stream, mode);
        RunningProgram second = worker(stream, mode)) {
      first.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      second.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      send(stream, 100);
      stream.awaitApplied();

      cluster.holdUpSuccessor();
      send(stream, 100);
      stream.awaitApplied();
      send(stream, 100);
      cluster.killFirstNode();
      send(stream, 100);
      await()
          .during(TIME_BEHIND)
          .atMost(TIME_BEHIND.multipliedBy(2))
          .untilAsserted(() -> assertNoLoss(first, second));
      cluster.releaseSuccessor();
      long writable = System.nanoTime();

      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(250))
          .untilAsserted(() -> assertThat(stream.pending()).as(logs(first, second)).isZero());
      Duration wait = Duration.ofNanos(System.nanoTime() - writable);
      System.out.println(
          cluster.getClass().getSimpleName() + ", " + mode + ": complete after " + wait);
      stream.assertOnceAndInOrder();
      assertNoLoss(first, second);
      assertThat(database.query("select reason from consumer_pause")).isEmpty();
      assertThat(wait).as(logs(first, second)).isLessThan(MAX_WAIT);
    }
  }

  private static RunningProgram worker(PlainStream stream, String mode) {
    return stream.workerProcess(Jars.worker(), "--mode=" + mode, "--log-format=json");
  }

  private static void send(PlainStream stream, int count) {
    for (int i = 0; i < count; i++) {
      stream.send("group-" + i % GROUPS, "sleep 20");
    }
  }

  private static void assertNoLoss(RunningProgram first, RunningProgram second) {
    assertThat(first.count(LogEvent.DATABASE_RESTORED) + second.count(LogEvent.DATABASE_RESTORED))
        .as(logs(first, second))
        .isZero();
  }

  private static Supplier<String> logs(RunningProgram first, RunningProgram second) {
    return () -> first.stderr() + "\n" + second.stderr();
  }

  private DoctorReport doctor(String url) {
    return DoctorReport.of(
        "--db", url, "--endpoints", broker.endpoints(), "--topic", name, "--group", name);
  }
}
