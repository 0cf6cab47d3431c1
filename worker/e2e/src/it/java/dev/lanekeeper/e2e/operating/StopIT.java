package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the shutdown of workers that are processing messages. */
@ExtendWith(BrokerExtension.class)
@Isolated("it measures times")
class StopIT {
  private static final int ORDERS = 50;
  private static final int OPERATIONS = 4;
  private static final Pattern METRICS = Pattern.compile("metrics at (http://\\S+)/metrics");

  private static final String RUNNING_HANDLERS =
      """
      select pid from pg_stat_activity
       where datname = current_database() and state = 'idle in transaction'
         and state_change < clock_timestamp() - interval '1 second'
         and exists (select 1 from pg_locks
                      where pg_locks.pid = pg_stat_activity.pid and mode = 'RowExclusiveLock'
                        and relation = to_regclass('inbox'))
      """;

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @MethodSource("dev.lanekeeper.testing.TestOptions#modes")
  void sigtermFinishesRunningMessagesAndReleasesWaitingOnes(String mode, TestBroker broker)
      throws Exception {
    Programs programs = programs(broker, "stop-" + mode, 2);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = new TestLedger();
    Path latch = folder.resolve("latch");
    // The first message is held, so the others wait in the client's cache.
    TestLedger.interleaved(ORDERS, OPERATIONS, 6)
        .entries()
        .forEach(entry ->
            ledger.add(
                entry.operation(),
                entry.order(),
                entry.transaction(),
                entry.sequence(),
                entry.cents(),
                ledger.size() == 0 ? "wait:" + latch : "pause:100"));
    programs.replay(ledger);

    ProgramResult stopped;
    try (JavaProcess worker =
        programs.faultyProcess(
            database,
            "--mode",
            mode,
            "--receive-batch",
            "32",
            "--concurrency",
            "2",
            "--preflight", // It would warn about the test database, and no warning is allowed.
            "off")) {
      awaitRunningHandler(worker, database);
      URI readiness = readiness(worker);
      assertThat(status(readiness)).isEqualTo(200);
      worker.terminate();
      await().atMost(Duration.ofSeconds(3)).until(() -> status(readiness) == 503);
      assertThat(database.query(RUNNING_HANDLERS)).as("the handler is still running").isNotEmpty();
      Files.createFile(latch);
      stopped = worker.await(Duration.ofSeconds(35));
      assertThat(status(readiness)).as("the port is closed").isZero();
    }
    assertThat(stopped.exitCode()).as(stopped.stderr()).isZero();
    assertThat(stopped.stderr())
        .containsSubsequence(
            "SIGTERM: finishing the current work",
            "disconnected from the broker; closing the database",
            "the database is closed; closing the port")
        .doesNotContain("WARN ")
        .doesNotContain("ERROR")
        .doesNotContainIgnoringCase("has been closed");
    assertThat(database.commits().get(ledger.entries().get(0).order())).startsWith(1L);
    assertThat(database.applied()).isLessThan(ledger.size());

    try (RunningProgram next = programs.worker(database, "--mode", mode, "--receive-batch", "32")) {
      await().atMost(Duration.ofSeconds(30)).until(() -> database.applied() >= ledger.size());
    }
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .hasSize(ORDERS)
        .allSatisfy((_, sequences) ->
            assertThat(sequences)
                .isEqualTo(LongStream.rangeClosed(1, OPERATIONS).boxed().toList()));
  }

  @Test
  void longHandlerRollsBackAtTheDrainTimeoutOrASecondSigterm(TestBroker broker) throws Exception {
    Programs programs = programs(broker, "stop-long", 1);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = new TestLedger().add("create", "A", "t1", 1, 100, "wait:never");
    programs.replay(ledger);

    try (JavaProcess worker =
        programs.faultyProcess(database, "--invisible-time", "10s", "--drain-timeout", "7s")) {
      awaitRunningHandler(worker, database);
      long startNanos = System.nanoTime();
      worker.terminate();
      ProgramResult result = worker.await(Duration.ofSeconds(20));
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(9));
      assertThat(result.exitCode()).as(result.stderr()).isEqualTo(75);
      assertThat(result.stderr()).contains("not finished within --drain-timeout");
    }
    assertThat(database.applied()).isZero();

    try (JavaProcess worker = programs.faultyProcess(database, "--invisible-time", "10s")) {
      awaitRunningHandler(worker, database);
      worker.terminate();
      await().atMost(Duration.ofSeconds(5)).until(() -> worker.stderr().contains("SIGTERM:"));
      long startNanos = System.nanoTime();
      worker.terminate();
      assertThat(worker.await(Duration.ofSeconds(20)).exitCode()).isEqualTo(143);
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(3));
    }
    assertThat(database.applied()).isZero();

    programs.stopAfter(1, Fate.APPLIED, programs.worker(database));
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.applied()).isEqualTo(1);
  }

  @Test
  void idlePushWorkerStopsAfterOneLongPoll(TestBroker broker) throws Exception {
    Programs programs = programs(broker, "stop-push-idle", 16);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    programs.replay(new TestLedger().add("create", "A", "t1", 1, 100, ""));

    try (JavaProcess worker = programs.faultyProcess(database, "--mode", "push")) {
      await().atMost(Duration.ofMinutes(1)).until(() -> database.applied() == 1);
      worker.terminate();

      assertThat(worker.await(Duration.ofSeconds(8)).exitCode()).as(worker.stderr()).isZero();
    }
  }

  @Test
  void secondSigtermRollsBackAndExitsImmediatelyInPushMode(TestBroker broker) throws Exception {
    Programs programs = programs(broker, "stop-push-twice", 1);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    programs.replay(new TestLedger().add("create", "A", "t1", 1, 100, "wait:never"));

    try (JavaProcess worker = programs.faultyProcess(database, "--mode", "push")) {
      awaitRunningHandler(worker, database);
      worker.terminate();
      await().atMost(Duration.ofSeconds(5)).until(() -> worker.stderr().contains("SIGTERM:"));
      long startNanos = System.nanoTime();
      worker.terminate();
      assertThat(worker.await(Duration.ofSeconds(20)).exitCode()).isEqualTo(143);
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(3));
    }
    assertThat(database.applied()).isZero();
  }

  @Test
  @Tag("long")
  void longHandlerRollsBackAtTheDrainTimeoutInPushMode(TestBroker broker) throws Exception {
    Programs programs = programs(broker, "stop-push-long", 1);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = new TestLedger().add("create", "A", "t1", 1, 100, "pause-once:50000");
    programs.replay(ledger);
    String[] options = {
      "--mode", "push",
      "--request-timeout", "1s",
      "--drain-timeout", "26s",
      "--idle-in-transaction-timeout", "2m"
    };

    try (JavaProcess worker = programs.faultyProcess(database, options)) {
      awaitRunningHandler(worker, database);
      long startNanos = System.nanoTime();
      worker.terminate();
      ProgramResult result = worker.await(Duration.ofSeconds(60));
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(28));
      assertThat(result.exitCode()).as(result.stderr()).isEqualTo(75);
      assertThat(result.stderr()).contains("not finished within --drain-timeout");
    }
    assertThat(database.applied()).isZero();

    // The next worker receives the message once the proxy has expired the aborted client.
    long startNanos = System.nanoTime();
    try (JavaProcess worker = programs.faultyProcess(database, options)) {
      await().atMost(Duration.ofMinutes(3)).until(() -> database.applied() == 1);
      System.out.printf(
          "push mode: what was cut off came again after %s%n",
          Duration.ofNanos(System.nanoTime() - startNanos));
      worker.terminate();
      assertThat(worker.await(Duration.ofSeconds(60)).exitCode()).as(worker.stderr()).isZero();
    }
    assertThat(database.balances()).isEqualTo(ledger.balances());
  }

  @Test
  void abortedHandlerDoesNotDelayClosingH2(TestBroker broker) throws Exception {
    Programs programs = programs(broker, "stop-h2", 1);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    programs.replay(new TestLedger().add("create", "A", "t1", 1, 100, "wait:never"));

    try (JavaProcess worker =
            programs.faultyProcess(database, "--invisible-time", "10s", "--drain-timeout", "7s");
        HealthWatch health = HealthWatch.of(worker)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> health.metric("lanekeeper_attempts_total") == 1);
      long startNanos = System.nanoTime();
      worker.terminate();
      ProgramResult result = worker.await(Duration.ofSeconds(20));
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .isLessThan(Duration.ofSeconds(9));
      assertThat(result.exitCode()).as(result.stderr()).isEqualTo(75);
    }
    assertThat(database.applied()).isZero();
  }

  private Programs programs(TestBroker broker, String name, int queues) {
    broker.createTopic(name, queues);
    broker.createGroup(name, true);
    return new Programs(folder, broker, name, name);
  }

  private static void awaitRunningHandler(JavaProcess worker, LedgerDatabase database) {
    await()
        .atMost(Duration.ofMinutes(3))
        .until(() ->
            worker.stderr().contains("receiving:") && !database.query(RUNNING_HANDLERS).isEmpty());
  }

  private static URI readiness(JavaProcess worker) {
    Matcher matcher = METRICS.matcher(worker.stderr());
    assertThat(matcher.find()).as(worker.stderr()).isTrue();
    return URI.create(matcher.group(1) + "/readyz");
  }

  /** Returns the HTTP status, or 0 if the port is closed. */
  private static int status(URI uri) throws IOException, InterruptedException {
    try {
      HttpRequest request = HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(5)).build();
      return HttpClient.newHttpClient().send(request, BodyHandlers.discarding()).statusCode();
    } catch (ConnectException closed) {
      return 0;
    }
  }
}
