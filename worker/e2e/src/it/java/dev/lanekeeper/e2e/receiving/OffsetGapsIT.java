package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.admin.StartOffsets;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestNameServers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The offsets of a real broker jump, although the database has lost nothing. */
class OffsetGapsIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final LocalTestBroker broker = LocalTestBroker.start();

  @TempDir Path folder = Path.of("");

  @AfterAll
  static void stopBroker() {
    broker.close();
  }

  @Test
  void runningWorkerContinuesInATopicThatWasCreatedAgain() throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    try (PlainStream stream = new PlainStream(folder, broker, "recreated", 1, database);
        RunningProgram worker = stream.worker()) {
      sendAndAwaitCheckpoint(stream, database, 10, 10);
      database.execute("update inbox set settled_at = settled_at - interval '5' hour");

      broker.deleteTopic("recreated");
      broker.createTopic("recreated", 1);
      stream.send("A", "finish");
      worker.awaitEvent(TIMEOUT, LogEvent.TOPIC_RECREATED);
      // The queue gets a new checkpoint with its next message.
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .until(() -> {
            stream.send("A", "finish");
            return !database.query("select next_offset from queue_checkpoint").isEmpty();
          });

      await().atMost(TIMEOUT).untilAsserted(stream::assertOnceAndInOrder);
      assertThat(database.query("select cause from commit_loss")).isEmpty();
    }
  }

  @Test
  void expiredMessagesAreCountedAndLeftToTheOperator() throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    String admin = "--name-server=" + broker.nameServer();
    try (PlainStream stream = new PlainStream(folder, broker, "expired", 1, database)) {
      try (RunningProgram first = stream.worker()) {
        sendAndAwaitCheckpoint(stream, database, 5, 5);
        first.terminate();
        first.await(TIMEOUT);
      }
      IntStream.range(0, 10).forEach(_ -> stream.send("lost", "finish"));
      Sender.fillOneFileOfTheLog(broker);
      stream.send("B", "finish");
      broker.expireMessages();
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() ->
              assertThat(
                      stream
                          .programs()
                          .operate(database, "rewind", "--to-restore", "--dry-run", admin)
                          .stdout())
                  .containsPattern("5 +15 +0 +10"));

      try (RunningProgram worker = stream.worker(admin, "--on-lost-commits=rewind")) {
        worker.awaitLog(
            TIMEOUT, "has already deleted 10 messages", "messages have expired at the broker");
        assertThat(worker.stderr()).doesNotContain("backup", "retrying");

        assertThat(
                stream
                    .programs()
                    .operate(database, "resume", "--accept-loss", "--reason=expired")
                    .exitCode())
            .isZero();
        await().atMost(TIMEOUT).until(() -> stream.applied("B").size() == 1);
      }
    }
  }

  @Test
  void pullModeReportsExpiredMessagesDespiteAFilter() throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    String[] options = {"--mode=pull", "--tags=plain"};
    try (PlainStream stream = new PlainStream(folder, broker, "tagged", 1, database)) {
      try (RunningProgram first = stream.worker(options)) {
        stream.send("A", "finish");
        stream.awaitApplied();
        first.terminate();
        first.await(TIMEOUT);
      }
      IntStream.range(0, 10).forEach(_ -> stream.sendUnexpected("A", "plain", "finish"));
      Sender.fillOneFileOfTheLog(broker);
      stream.send("A", "finish");
      broker.expireMessages();
      await()
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() ->
              assertThat(
                      stream
                          .programs()
                          .operate(
                              database,
                              "rewind",
                              "--to-restore",
                              "--dry-run",
                              "--name-server=" + broker.nameServer())
                          .stdout())
                  .containsPattern("1 +11 +0"));

      try (RunningProgram worker = stream.worker(options)) {
        worker.awaitLog(
            TIMEOUT,
            "messages have expired at the broker",
            "had reached offset 1, but now begins at 11");
        assertThat(stream.pending()).isOne();

        stream.programs().operate(database, "resume", "--accept-loss", "--reason=expired");
        stream.awaitApplied();
      }
    }
  }

  @Test
  void messagesThatExpiredBeforeANewGroupsStartNeedNoSetting() throws Exception {
    String admin = "--name-server=" + broker.nameServer();
    LedgerDatabase simple = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    LedgerDatabase pull = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    try (PlainStream first = new PlainStream(folder, broker, "late", 1, simple);
        PlainStream second =
            new PlainStream(
                Files.createDirectory(folder.resolve("pull")), broker, "late-pull", 1, pull)) {
      List<PlainStream> streams = List.of(first, second);
      streams.forEach(stream -> stream.sendUnexpected("A", "plain", "finish"));
      Sender.fillOneFileOfTheLog(broker);
      streams.forEach(stream -> stream.send("A", "finish"));
      broker.expireMessages();
      for (String name : List.of("late", "late-pull")) {
        var offsets = new StartOffsets(TestNameServers.at(broker.nameServer()), name, name);
        await().atMost(TIMEOUT).until(() -> offsets.read().getFirst().begin() == 1);
      }

      try (RunningProgram _ = first.worker(admin);
          RunningProgram _ = second.worker("--mode=pull")) {
        streams.forEach(PlainStream::awaitApplied);
      }
    }
  }

  private static void sendAndAwaitCheckpoint(
      PlainStream stream, LedgerDatabase database, int messages, int checkpoint) {
    IntStream.range(0, messages).forEach(_ -> stream.send("A", "finish"));
    await().atMost(TIMEOUT).until(() -> stream.pending() == 0);
    await()
        .atMost(TIMEOUT)
        .until(() ->
            database
                .query("select next_offset from queue_checkpoint")
                .contains(Integer.toString(checkpoint)));
  }
}
