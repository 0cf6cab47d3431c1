package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs group commands while workers run: on H2 through the worker that has the database open, and
 * on PostgreSQL directly, with up to two workers.
 */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class GroupCommandsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
  private static final int OPERATIONS = 40;

  @TempDir Path folder = Path.of("");

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @Incident("the-handler-fails")
  @CsvSource({"H2, 1", "POSTGRESQL, 2"})
  void redriveDuringSendingKeepsTheOrderOfAllGroups(
      DatabaseProduct product, int workers, TestBroker broker) throws Exception {
    String name = "redrive-" + product;
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    List<RunningProgram> running = new ArrayList<>();
    try {
      for (int i = 0; i < workers; i++) {
        running.add(programs.faultyWorker(database, "--max-attempts", "2"));
      }
      for (RunningProgram worker : running) {
        worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      }
      programs.replay(ledger(1, 10));
      await().atMost(TIMEOUT).until(() -> programs.groups(database, "list").contains("parked"));
      assertThat(programs.groups(database, "explain", "P"))
          .contains("The handler failed")
          .contains("groups redrive ");

      RunningProgram sending = programs.startReplay(ledger(11, OPERATIONS));
      await()
          .atMost(TIMEOUT)
          .pollInterval(POLL_INTERVAL)
          .until(() -> {
            boolean isSent = !sending.isAlive();
            // A worker makes the third attempt, which succeeds.
            ProgramResult result =
                programs.operate(database, "groups", "redrive", "P", "--reason", "mended");
            return isSent
                && (result.stdout().contains("open") || result.stderr().contains("is not parked"));
          });
      await()
          .atMost(TIMEOUT)
          .until(() -> programs.groups(database, "show", "P").contains("last sequence  40"));
      assertThat(programs.groups(database, "show", "P"))
          .contains("state          open")
          .contains("redrive");
    } finally {
      for (RunningProgram worker : running) {
        worker.terminate();
        assertThat(worker.await(TIMEOUT).exitCode()).as(worker.stderr()).isZero();
      }
    }
    assertThat(database.commits().get("P")).isEqualTo(oneTo(OPERATIONS));
    assertThat(database.commits().get("Q")).isEqualTo(oneTo(OPERATIONS));
    assertThat(database.query("select event_id from held_message")).isEmpty();
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @CsvSource({"H2", "POSTGRESQL"})
  void pausedGroupHoldsMessagesAndResumesInOrder(DatabaseProduct product, TestBroker broker)
      throws Exception {
    String name = "pause-" + product;
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    try (RunningProgram worker = programs.worker(database)) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      assertThat(programs.groups(database, "pause", "P", "--reason", "stock-taking"))
          .contains("is paused");
      programs.replay(ledger(1, 10));
      await()
          .atMost(TIMEOUT)
          .until(() -> programs.groups(database, "show", "P").contains("held           10"));
      assertThat(programs.groups(database, "explain", "P")).contains("stock-taking");

      programs.groups(database, "resume", "P", "--reason", "done");
      await()
          .atMost(TIMEOUT)
          .until(() -> programs.groups(database, "show", "P").contains("last sequence  10"));
      worker.terminate();
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker.stderr()).isZero();
    }
    assertThat(database.commits().get("P")).isEqualTo(oneTo(10));
  }

  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @CsvSource({"H2", "POSTGRESQL"})
  void acceptHeadAppliesTheCorrectedContentOnceAndInOrder(
      DatabaseProduct product, TestBroker broker) throws Exception {
    String name = "accept-" + product;
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    try (RunningProgram worker = programs.faultyWorker(database, "--max-attempts", "2")) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      programs.replay(ledger(1, 10));
      await().atMost(TIMEOUT).until(() -> programs.groups(database, "list").contains("attempts"));

      ProgramResult sent = programs.replayMore(ledger(1, 10).withNote(""));
      assertThat(sent.exitCode()).as(sent.stderr()).isZero();
      await()
          .atMost(TIMEOUT)
          .until(() -> programs.groups(database, "explain", "P").contains("groups accept-head "));
      assertThat(programs.groups(database, "accept-head", "P", "--reason", "corrected"))
          .contains("has its new content");
      await()
          .atMost(TIMEOUT)
          .until(() -> programs.groups(database, "show", "P").contains("last sequence  10"));
      worker.terminate();
      assertThat(worker.await(TIMEOUT).exitCode()).as(worker.stderr()).isZero();
    }
    assertThat(database.commits().get("P")).isEqualTo(oneTo(10));
    assertThat(database.commits().get("Q")).isEqualTo(oneTo(10));
    assertThat(database.query("select why from held_message")).containsExactly("replaced");
  }

  /** Returns a ledger of two orders. The third record of P fails until it is redriven. */
  private static TestLedger ledger(int from, int to) {
    TestLedger ledger = new TestLedger();
    for (int i = from; i <= to; i++) {
      for (String order : List.of("P", "Q")) {
        String note = order.equals("P") && i == 3 ? "fail:2" : "";
        ledger.add(i == 1 ? "create" : "add", order, "t" + i, i, i, note);
      }
    }
    return ledger;
  }

  private static List<Long> oneTo(long last) {
    return LongStream.rangeClosed(1, last).boxed().toList();
  }
}
