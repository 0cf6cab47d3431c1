package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.admin.OffsetReset;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.InProcessCommands;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestNameServers;
import dev.lanekeeper.testing.TopicQueues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Follows the manual's steps for added queues, on a dedicated broker that starts them at their end.
 */
@Execution(ExecutionMode.CONCURRENT)
class AddedQueuesIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Path HANDLER =
      Checkout.ROOT.resolve("worker/e2e/src/test/resources/handlers/Audit.java");

  @AutoClose private static final LocalTestBroker BROKER = LocalTestBroker.start();

  private final String name = "added-" + UUID.randomUUID();
  private final String nameServer = "--name-server=" + BROKER.nameServer();
  private final LedgerDatabase database;
  private final Programs programs;
  private int sent;

  @BeforeAll
  static void startQueuesAtTheirEnd() {
    BROKER.startNewGroupsNearTheEnd();
  }

  AddedQueuesIT(@TempDir Path folder) {
    BROKER.createTopic(name, 2);
    BROKER.createGroup(name, true);
    database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    database.execute("create table audit (customer text, points int)");
    programs = new Programs(folder, BROKER, name, name);
  }

  @Test
  void firstWorkerWithoutANameServerPausesAndTheNamedRewindFetchesTheBacklog() throws Exception {
    send();

    try (RunningProgram worker = worker()) {
      worker.awaitEvent(TIMEOUT, LogEvent.CONSUMER_PAUSED);
      worker.awaitLog(TIMEOUT, "needs --name-server", "rewind --to-restore");
      assertThat(applied()).isEmpty();

      rewindAsPrinted();
    }
  }

  @Test
  void workersFetchTheSkippedMessagesByThemselvesIfTheyMay() throws Exception {
    send();
    programs.stopAfter(sent, Fate.APPLIED, worker(nameServer));
    BROKER.changeQueues(name, 4);
    send();
    try (RunningProgram worker = worker()) {
      awaitPauses(worker, 1);
      worker.terminate();
      programs.drain(worker);
    }

    try (RunningProgram _ = worker(nameServer, "--on-lost-commits=rewind")) {
      awaitEachMessageOnce();
    }
  }

  @Test
  @Tag("long")
  void skippedMessagesPauseAndTheNamedRewindFetchesThem() throws Exception {
    send();
    programs.stopAfter(sent, Fate.APPLIED, worker(nameServer));
    BROKER.changeQueues(name, 4);
    send();

    try (RunningProgram worker = worker()) {
      rewindAfterThePause(worker);
    }
  }

  @Test
  @Tag("long")
  void namedRewindFetchesTheSkippedMessagesOfEveryTopic(@TempDir Path folder) throws Exception {
    String grown = name + "-grown";
    String unchanged = name + "-unchanged";
    BROKER.createTopic(grown, 2);
    BROKER.createTopic(unchanged, 2);
    List<String> topics = List.of(name, grown, unchanged);
    Programs shop = new Programs(folder, BROKER, String.join(",", topics), name);
    String[] options = {"--handler=" + HANDLER, "--dedup-key=key", nameServer};
    send(topics);
    try (RunningProgram worker = shop.worker(database, options)) {
      awaitEachMessageOnce();
      worker.terminate();
      shop.drain(worker);
    }
    BROKER.changeQueues(name, 4);
    BROKER.changeQueues(grown, 4);
    send(topics);

    try (RunningProgram worker = shop.worker(database, "--handler=" + HANDLER, "--dedup-key=key")) {
      awaitPauses(worker, 2);
      rewindAsPrinted();
    }
  }

  @Test
  @Tag("long")
  void unreadQueuesAreLoggedAndReportTheirSkippedMessagesOnceTheyAreReadable() throws Exception {

    try (RunningProgram worker = worker("--mode=push")) {
      sendToUnreadQueues(worker);

      BROKER.changeQueues(name, 4);

      rewindAfterThePause(worker);
      assertThat(worker.count(LogEvent.QUEUES_UNREAD)).isOne();
    }
  }

  @Incident("queues-that-no-consumer-reads")
  @Test
  void unreadQueuesAreReportedAndLoseNothingInTheOrderThatDoctorGives() throws Exception {
    try (RunningProgram worker = worker(nameServer)) {
      sendToUnreadQueues(worker);
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(programs.operate(database, "status").stdout())
                  .contains("No consumer reads 2 queues", "backlog: unknown")
                  .doesNotContain("Nothing is stuck"));
      try (HealthWatch health = HealthWatch.of(worker)) {
        assertThat(health.metric("lanekeeper_queues_unread")).isEqualTo(2);
        assertThat(health.metric("lanekeeper_backlog{")).isNaN();
      }
      assertThat(
              programs
                  .operate(database, "doctor", "--endpoints=" + BROKER.endpoints())
                  .stdout()
                  .replaceAll("\\s+", " "))
          .containsSubsequence(
              "stop all workers", "mqadmin updateTopic", "start the workers with --name-server");
      worker.terminate();
      programs.drain(worker);
    }

    BROKER.changeQueues(name, 4);

    try (RunningProgram worker = worker(nameServer)) {
      awaitEachMessageOnce();
      assertThat(worker.count(LogEvent.CONSUMER_PAUSED)).isZero();
    }
  }

  @Test
  @Tag("long")
  void queuesThatAWorkerReadsBeforeTheyAreWritableLoseNothing() throws Exception {
    try (RunningProgram worker = worker()) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      TopicQueues.set(BROKER, name, 4, 2);
      OffsetReset offsets = new OffsetReset(TestNameServers.at(BROKER.nameServer()), name, name);
      await().atMost(TIMEOUT).until(() -> offsets.firstOffsets().size() == 4);
    }
    BROKER.changeQueues(name, 4);
    send();

    try (RunningProgram worker = worker()) {
      awaitEachMessageOnce();
      assertThat(worker.count(LogEvent.CONSUMER_PAUSED)).isZero();
    }
  }

  private void sendToUnreadQueues(RunningProgram worker) throws Exception {
    worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
    TopicQueues.set(BROKER, name, 2, 4);
    worker.awaitEvent(TIMEOUT, LogEvent.QUEUES_UNREAD);
    send();
  }

  private void rewindAfterThePause(RunningProgram worker) {
    awaitPauses(worker, 1);
    rewindAsPrinted();
  }

  private void awaitPauses(RunningProgram worker, int topics) {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() ->
            assertThat(worker.count(LogEvent.CONSUMER_PAUSED))
                .as(worker::stderr)
                .isEqualTo(topics));
    assertThat(database.query("select cause from commit_loss")).containsOnly("added_queue");
    assertThat(applied()).hasSizeLessThan(sent);
  }

  /** Runs the commands of the error, which name no topic. */
  private void rewindAsPrinted() {
    for (String command : List.of("pause", "rewind --to-restore " + nameServer, "resume")) {
      List<String> arguments = new ArrayList<>(List.of(command.split(" ", -1)));
      arguments.addAll(List.of("--reason=queues", "--db=" + database.url(), "--group=" + name));
      ProgramResult result = InProcessCommands.worker(arguments);
      assertThat(result.exitCode()).as(result.stderr()).isZero();
    }

    awaitEachMessageOnce();
    assertThat(database.query("select evidence from commit_loss")).isEmpty();
  }

  private void awaitEachMessageOnce() {
    await()
        .atMost(TIMEOUT)
        .untilAsserted(() -> assertThat(applied()).hasSize(sent).doesNotHaveDuplicates());
  }

  private List<String> applied() {
    return database.query("select points from audit");
  }

  private void send() throws Exception {
    send(List.of(name));
  }

  private void send(List<String> topics) throws Exception {
    for (String topic : topics) {
      try (Sender sender = new Sender(BROKER.endpoints(), topic)) {
        for (int customer = 0; customer < 40; customer++) {
          sent++;
          sender.sendPlain("c" + customer, "p" + sent, "{\"points\": " + sent + "}");
        }
      }
    }
  }

  private RunningProgram worker(String... options) {
    return programs.worker(
        database,
        Stream.concat(Stream.of("--handler=" + HANDLER, "--dedup-key=key"), Stream.of(options))
            .toArray(String[]::new));
  }
}
