package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.FaultProxy.Fault;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import dev.lanekeeper.testing.TestOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Simulates database and broker outages with a fault proxy. No message is lost, no attempt is
 * counted, and each outage is logged once.
 */
@ExtendWith(BrokerExtension.class)
class OutageIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int OPERATIONS = 4;
  private static final int MAX_CLIENT_LOG_BYTES = 1_000_000;

  @TempDir Path folder = Path.of("");

  @Incident("an-outage-is-open")
  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void refusedDatabaseConnectionsLoseNothing(TestBroker broker) throws InterruptedException {
    assertSurvivesDatabaseOutage(
        "outage-refuse", "simple", Fault.REFUSING, Duration.ofSeconds(4), broker);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  @Tag("long")
  void stalledDatabaseParksNothingAndKeepsTheOrder(TestBroker broker) throws InterruptedException {
    assertSurvivesDatabaseOutage(
        "outage-stall", "simple", Fault.STALLED, Duration.ofSeconds(4), broker);
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  @Tag("long")
  void refusedDatabaseConnectionsLoseNothingInPushMode(TestBroker broker)
      throws InterruptedException {
    assertSurvivesDatabaseOutage(
        "outage-push", "push", Fault.REFUSING, Duration.ofSeconds(12), broker);
  }

  @Test
  @Tag("long")
  void longDatabaseOutageLosesNothing(TestBroker broker) throws InterruptedException {
    Duration length = TestOptions.duration(Duration.ofMinutes(5));
    assertSurvivesDatabaseOutage("outage-minutes", "simple", Fault.REFUSING, length, broker);
  }

  private void assertSurvivesDatabaseOutage(
      String name, String mode, Fault fault, Duration length, TestBroker broker)
      throws InterruptedException {
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger before = TestLedger.interleaved(100, OPERATIONS, 5);
    TestLedger duringOutage = before.withSuffix("-behind");
    TestLedger ledger = before.and(duringOutage);
    programs.replay(before);

    try (FaultProxy proxy = database.faultProxy();
        RunningProgram worker =
            programs.worker(
                database.through(proxy),
                "--mode",
                mode,
                "--max-attempts",
                "3",
                "--outage-threshold",
                "3s",
                "--lock-timeout",
                "2s",
                "--statement-timeout",
                "3s")) {
      await().atMost(TIMEOUT).until(() -> database.applied() > 50);
      try (HealthWatch health = HealthWatch.of(worker)) {
        proxy.set(fault);
        programs.replay(duringOutage); // The earlier messages may all be applied by now.
        await().atMost(TIMEOUT).until(() -> !health.isReady());
        assertThat(health.metric("lanekeeper_outage{side=\"settling\"")).isEqualTo(1);
        await()
            .during(length)
            .atMost(length.plus(TIMEOUT))
            .until(() -> !health.isReady() && health.isAlive());
        await().atMost(TIMEOUT).until(() -> health.metric("lanekeeper_lanes ") == 0);
        proxy.set(Fault.NONE);
        await().atMost(Duration.ofMinutes(3)).until(() -> database.applied() >= ledger.size());
        await().atMost(TIMEOUT).until(health::isReady);

        assertThat(health.readiness()).containsExactly(true, false, true);
        assertThat(health.liveness()).containsExactly(true);
        assertThat(health.metric("lanekeeper_outage{side=\"settling\"")).isZero();
      }
      worker.terminate();
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker.stderr()).isZero();
      assertOutageLoggedOnce(worker, "no message could be settled", "messages can be settled");
    }
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .hasSize(200)
        .allSatisfy((_, sequences) ->
            assertThat(sequences)
                .isEqualTo(LongStream.rangeClosed(1, OPERATIONS).boxed().toList()));
    assertThat(database.query("select event_id from held_message")).isEmpty();
    assertThat(database.query("select event_id from attempt")).isEmpty();
    assertThat(database.query("select distinct attempts from inbox")).containsExactly("1");
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void brokerOutageDoesNotRepeatTheHandler(TestBroker broker)
      throws InterruptedException, IOException {
    String name = "outage-broker";
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    Path clientLog = folder.resolve("client-log");
    Path latch = folder.resolve("latch");
    TestLedger slow = new TestLedger().add("create", "A", "t1", 1, 100, "wait:" + latch);
    TestLedger later = TestLedger.interleaved(20, OPERATIONS, 6);

    try (FaultProxy proxy = FaultProxy.forwardingTo(broker.endpoints());
        RunningProgram worker =
            programs
                .through(proxy)
                .faultyProcess( // The client's log belongs to the JVM.
                    database,
                    "--invisible-time",
                    "10s",
                    "--outage-threshold",
                    "3s",

                    // A deferred message would be acknowledged before the outage.
                    "--defer-after=off",
                    "--client-log-dir",
                    clientLog.toString());
        HealthWatch health = HealthWatch.of(worker)) {
      programs.replay(slow);
      await().atMost(TIMEOUT).until(() -> health.metric("lanekeeper_attempts_total") == 1);
      proxy.set(Fault.REFUSING);
      Files.createFile(latch);
      await().atMost(TIMEOUT).until(() -> !health.isReady());
      assertThat(health.metric("lanekeeper_outage{side=\"receiving\"")).isEqualTo(1);
      await().atMost(TIMEOUT).until(() -> applied(health) == 1);
      programs.replay(later);
      await().atMost(TIMEOUT).until(() -> hasNotBeenAcknowledged(health));
      proxy.set(Fault.NONE);
      await().atMost(TIMEOUT).until(() -> applied(health) == 1 + later.size());
      await().atMost(TIMEOUT).until(health::isReady);
      await()
          .atMost(TIMEOUT)
          .until(() -> health.metric("lanekeeper_messages_total{fate=\"duplicate\"") >= 1);

      assertThat(health.metric("lanekeeper_attempts_total")).isEqualTo(1 + later.size());
      assertThat(health.readiness()).containsExactly(true, false, true);
      assertThat(health.liveness()).containsExactly(true);
      worker.terminate();
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker.stderr()).isZero();
      assertOutageLoggedOnce(worker, "nothing could be received", "receiving works");
      assertThat(worker.stderr()).contains("1 receive call failed", "UNAVAILABLE");
    }
    Path log = clientLog.resolve("rocketmq-client.log");
    assertThat(Files.size(log)).isLessThan(MAX_CLIENT_LOG_BYTES);
    assertThat(log).content().as("root causes first, without most frames").contains("Wrapped by:");
  }

  @Incident("nothing-is-received")
  @Execution(ExecutionMode.CONCURRENT)
  @Test
  @Tag("long")
  void clientReconnectsInBothModesWhenResponsesAreSilentlyLost(TestBroker broker)
      throws InterruptedException {
    String topic = "outage-silent";
    broker.createTopic(topic, 2);
    TestLedger ledger = TestLedger.interleaved(20, OPERATIONS, 7);
    LedgerDatabase simple = new LedgerDatabase(DatabaseProduct.H2, folder.resolve("simple"));
    LedgerDatabase push = new LedgerDatabase(DatabaseProduct.H2, folder.resolve("push"));

    try (FaultProxy proxy = FaultProxy.forwardingTo(broker.endpoints());
        RunningProgram simpleWorker =
            startWorkerInNewGroup(broker, proxy, topic, "simple", simple);
        RunningProgram pushWorker = startWorkerInNewGroup(broker, proxy, topic, "push", push);
        HealthWatch simpleHealth = HealthWatch.of(simpleWorker);
        HealthWatch pushHealth = HealthWatch.of(pushWorker)) {
      Programs programs = new Programs(folder, broker, topic, topic);
      programs.replay(ledger.only(entry -> entry.sequence() == 1));
      await().atMost(TIMEOUT).until(() -> applied(simpleHealth) == 20 && applied(pushHealth) == 20);
      proxy.set(Fault.SWALLOWING);
      await().atMost(TIMEOUT).until(proxy::isMute);
      proxy.set(Fault.NONE); // Connections that lost bytes stay silent.
      programs.replay(ledger.only(entry -> entry.sequence() > 1));
      assertAllApplied(simpleWorker, simpleHealth, ledger);
      assertAllApplied(pushWorker, pushHealth, ledger);
    }
    assertThat(simple.balances()).isEqualTo(ledger.balances());
    assertThat(push.balances()).isEqualTo(ledger.balances());
  }

  /** Starts a worker in a new consumer group. */
  private RunningProgram startWorkerInNewGroup(
      TestBroker broker, FaultProxy proxy, String topic, String mode, LedgerDatabase database) {
    String group = topic + "-" + mode;
    broker.createGroup(group, true);
    return new Programs(folder, broker, topic, group)
        .through(proxy)
        .worker(database, "--mode", mode, "--receive-loops", "2");
  }

  private static void assertAllApplied(RunningProgram worker, HealthWatch health, TestLedger ledger)
      throws InterruptedException {
    // The messages of the last receive call on the dead connection are redelivered later.
    await().atMost(Duration.ofMinutes(3)).until(() -> applied(health) == ledger.size());
    assertThat(health.liveness()).containsExactly(true);
    worker.terminate();
    assertThat(worker.await(TIMEOUT).exitCode()).as(worker.stderr()).isZero();
  }

  /** Returns whether an acknowledgement has failed, so that the message will be redelivered. */
  private static boolean hasNotBeenAcknowledged(HealthWatch health) {
    String acknowledgements = "lanekeeper_acknowledgements_total{result=";
    return health.metric(acknowledgements + "\"refused\"")
            + health.metric(acknowledgements + "\"late\"")
        > 0;
  }

  private static int applied(HealthWatch health) {
    return (int) health.metric("lanekeeper_messages_total{fate=\"applied\"");
  }

  private static void assertOutageLoggedOnce(RunningProgram worker, String begin, String end) {
    List<String> lines =
        worker
            .stderr()
            .lines()
            .dropWhile(line -> !line.contains("receiving:")) // Skips the preflight output
            .skip(1) // and the "receiving:" line itself.
            .filter(line -> line.contains(" WARN ") || line.contains(" events: "))
            .filter(line -> !line.contains("receive call")) // Logged once a minute.
            // A stalled database can exhaust the pool before the worker recognizes the outage.
            .filter(line -> !line.matches(".*cannot defer: .*Connection is not available.*"))
            .toList();
    assertThat(lines).as(worker.stderr()).hasSize(2);
    assertThat(lines.get(0)).contains("WARN", begin);
    assertThat(lines.get(1)).contains("INFO", end);
  }
}
