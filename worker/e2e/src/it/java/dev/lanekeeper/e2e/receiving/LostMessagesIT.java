package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.admin.BacklogWatch;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simple and push mode pause for a broker that has lost messages, and for nothing that only looks
 * so.
 */
@Tag("long")
class LostMessagesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Duration TWO_POLLS =
      BacklogWatch.POLL_INTERVAL.multipliedBy(2).plusSeconds(3);
  private static final String PUSH = "--mode=push";

  @TempDir Path folder = Path.of("");

  private final LocalTestBroker broker = LocalTestBroker.start();
  private final List<Case> cases = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    cases.forEach(each -> each.workers.forEach(RunningProgram::terminate));
    for (Case each : cases) {
      each.workers.forEach(RunningProgram::close);
      each.stream.close();
    }
    broker.close();
  }

  @Incident("a-broker-has-lost-messages")
  @Test
  void lossPausesOnceAndARewindFetchesTheSkippedMessages() throws Exception {
    Case shorter = new Case("shorter");
    Case automatic = new Case("automatic", "--on-lost-commits=rewind");
    List<Case> newer = List.of(new Case("newer"), new Case("newer-push", PUSH), shorter, automatic);
    List<Case> wentBack = List.of(new Case("back"), new Case("back-push", PUSH));
    cases.forEach(each -> each.send(10));
    cases.forEach(Case::awaitApplied);
    Path snapshot = broker.snapshot();
    cases.forEach(each -> each.send(12));
    cases.forEach(Case::awaitApplied);
    // A receive call on the empty end of the queue would correct the newer offset.
    newer.forEach(each -> each.operate("pause", "--reason=test"));

    broker.crashBackTo(snapshot);
    newer.forEach(each -> broker.storeOffset(each.name, each.name, 22));
    wentBack.forEach(each -> broker.storeOffset(each.name, each.name, 10));
    cases.forEach(each -> each.send(each.equals(shorter) ? 5 : 40));
    // A worker that has already noticed the loss refuses to resume.
    newer.forEach(each -> each.stream.programs().operate(each.database, "resume"));

    for (Case each : cases) {
      each.worker().awaitEvent(TIMEOUT, LogEvent.QUEUE_TRUNCATED);
      each.worker().awaitLog(TIMEOUT, "a broker has lost messages: in topic");
      if (each.equals(automatic)) {
        each.worker().awaitEvent(TIMEOUT, LogEvent.REWOUND);
        each.stream.programs().operate(each.database, "resume"); // The test's pause may remain.
      } else {
        each.rewindToRestore();
      }
    }
    for (Case each : cases) {
      await(each.name).atMost(TIMEOUT).until(() -> each.stream.pending() == 0);
      each.awaitNoBacklog();
    }
    assertReportsStayAt(1);
    for (Case each : cases) {
      assertThat(each.database.query("select id from done where part = 1")).doesNotHaveDuplicates();
      assertThat(each.database.query("select evidence from commit_loss")).isEmpty();
      try (HealthWatch health = HealthWatch.of(each.worker())) {
        assertThat(health.metric("lanekeeper_queue_truncations_total")).isOne();
      }
    }
  }

  @Test
  void filterPeerRewindOutageRestartAndExpiryReportNothing() throws Exception {
    Case filtered = new Case("filtered", "--tags=plain");
    Case shared = new Case("shared", PUSH);
    shared.addWorker();
    Instant start = Instant.now();
    cases.forEach(each -> each.send(40));
    filtered.stream.sendUnexpected("A", "other", "finish");
    filtered.send(1);
    cases.forEach(Case::awaitApplied);
    filtered.stream.sendUnexpected("A", "other", "finish");
    shared.operate("pause", "--reason=test");
    shared.operate(
        "rewind", "--to=" + start, "--name-server=" + broker.nameServer(), "--reason=test");
    shared.operate("resume");
    shared.awaitNoBacklog();

    broker.stop();
    assertReportsStayAt(0);
    broker.startAgain();
    assertReportsStayAt(0);
    Sender.fillOneFileOfTheLog(broker);
    broker.expireMessages();
    await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() ->
            assertThat(
                    shared
                        .stream
                        .programs()
                        .operate(
                            shared.database,
                            "rewind",
                            "--to=" + start,
                            "--dry-run",
                            "--name-server=" + broker.nameServer())
                        .stdout())
                .containsPattern("/0 +(\\d+) +\\1 +0"));

    assertReportsStayAt(0);
  }

  @Test
  void recreatedTopicIsReportedButPausesNothing() throws Exception {
    Case shorter = new Case("shorter");
    Case longer = new Case("longer", PUSH);
    Case empty = new Case("empty");
    cases.forEach(each -> each.send(10));
    cases.forEach(Case::awaitApplied);

    for (Case each : cases) {
      // Only a message below the checkpoint tells a new topic from a crash.
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(each.database.query("select next_offset from queue_checkpoint"))
                  .containsExactly("10"));
      broker.deleteTopic(each.name);
      broker.createTopic(each.name, 1);
    }
    shorter.send(5);
    longer.send(20);
    cases.forEach(each -> each.worker().awaitEvent(TIMEOUT, LogEvent.QUEUE_TRUNCATED));

    List.of(shorter, longer, empty).forEach(each -> each.send(5));
    for (Case each : cases) {
      each.awaitApplied();
      assertThat(each.database.query("select evidence from commit_loss")).isEmpty();
    }
  }

  private void assertReportsStayAt(long reports) {
    await()
        .during(TWO_POLLS)
        .atMost(TWO_POLLS.plusSeconds(10))
        .untilAsserted(() ->
            assertThat(cases.stream().flatMap(each -> each.workers.stream()))
                .allSatisfy(worker ->
                    assertThat(worker.count(LogEvent.QUEUE_TRUNCATED))
                        .as(worker::stderr)
                        .isEqualTo(reports)));
  }

  /** A topic with one queue, and its workers. */
  private final class Case {
    final String name;
    final LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    final PlainStream stream;
    final List<RunningProgram> workers = new ArrayList<>();
    final List<String> options = new ArrayList<>(List.of("--concurrency=3", JavaProcess.JSON_LOG));

    Case(String name, String... more) throws Exception {
      this.name = name;
      this.stream =
          new PlainStream(Files.createDirectory(folder.resolve(name)), broker, name, 1, database);
      options.add("--name-server=" + broker.nameServer());
      options.addAll(List.of(more));
      addWorker();
      cases.add(this);
    }

    void addWorker() {
      workers.add(stream.worker(options.toArray(String[]::new)));
    }

    RunningProgram worker() {
      return workers.get(0);
    }

    void send(int count) {
      IntStream.range(0, count).forEach(i -> stream.send("order-" + i % 3, "finish"));
    }

    void awaitApplied() {
      stream.awaitApplied();
      awaitNoBacklog();
    }

    void awaitNoBacklog() {
      await(name)
          .atMost(TIMEOUT)
          .until(() -> broker.lag(name, name) == 0 && stream.deferred() == 0);
    }

    void operate(String... arguments) {
      ProgramResult result = stream.programs().operate(database, arguments);
      assertThat(result.exitCode()).as(result.stderr()).isZero();
    }

    void rewindToRestore() {
      assertThat(database.query("select cause from commit_loss")).containsExactly("truncated");
      operate("pause", "--reason=test");
      operate("rewind", "--to-restore", "--name-server=" + broker.nameServer(), "--reason=test");
      operate("resume");
    }
  }
}
