package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.OnceAndInOrder;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Tests a message whose handler crashes the process. */
@ExtendWith(BrokerExtension.class)
class PoisonIT {
  private static final int HALTED = 137;
  private static final int MAX_ATTEMPTS = 3;
  private static final int HEALTHY_MESSAGES = 12;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder = Path.of("");

  /** A fatal error lets the worker stop in an orderly way, and pull mode has no delivery count. */
  @Test
  void messageThatExhaustsTheHeapIsParkedInPullMode(TestBroker broker) throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    // A deferred message would be a suspect anyway.
    String[] options = {
      "--mode=pull", "--defer-after=off", "--max-attempts=1", "--messages-per-transaction=32"
    };
    try (PlainStream stream = new PlainStream(folder, broker, "poison-heap", 1, database)) {
      stream.sendUnexpected("poison", "plain", "exhaust-heap");
      IntStream.range(0, 100).forEach(i -> stream.send("order-" + i % 30, "finish"));
      // Only from the third start does the message run in isolation, so that its crashes count.
      for (int start = 0; start < 3; start++) {
        ProgramResult crash = stream.worker(options).await(TIMEOUT);
        assertThat(crash.exitCode()).as(crash.stderr()).isEqualTo(70);
      }

      try (RunningProgram worker = stream.worker(options)) {
        await()
            .atMost(TIMEOUT)
            .failFast(() -> !worker.isAlive())
            .until(() ->
                database
                    .query("select name from message_group where state = 'parked'")
                    .equals(List.of("poison")));
        stream.awaitApplied();
      }
    }
  }

  /** Messages that run during the crash are suspected too, but keep their attempts. */
  @Tag("long")
  @Test
  void crashingMessageIsParkedAfterMaxAttemptsAndItsShipmentIsApplied(TestBroker broker)
      throws Exception {
    String name = "poison";
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    String[] arguments = {
      "--receive-batch", "16", // Puts healthy messages into the same shipment.
      "--concurrency", "4",
      "--invisible-time", "10s",
      "--max-attempts", String.valueOf(MAX_ATTEMPTS),
      "--until-idle", "14s"
    };
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = new TestLedger();
    for (int number = 1; number <= HEALTHY_MESSAGES; number++) {
      if (number == HEALTHY_MESSAGES / 2) {
        ledger.add("create", "K", "t1", 1, 1, "halt:300");
        ledger.add("add", "K", "t2", 2, 1, "");
      }
      ledger.add("create", "M-" + number, "t1", 1, number, "pause:500");
    }
    programs.replay(ledger);

    // Only from the third start does the message run in isolation, so that its crashes count.
    for (int start = 0; start < 2 + MAX_ATTEMPTS; start++) {
      ProgramResult crash = programs.faultyProcess(database, arguments).await(TIMEOUT);
      assertThat(crash.exitCode()).as("start %d: %s", start, crash.stderr()).isEqualTo(HALTED);
    }
    programs.drain(programs.faultyProcess(database, arguments));

    assertThat(database.query("select state || ' ' || reason from message_group where name = 'K'"))
        .containsExactly("parked attempts");
    assertThat(
            database.query(
                "select sequence || ' ' || why || ' ' || attempts from held_message"
                    + " order by position"))
        .containsExactly("1 attempts " + MAX_ATTEMPTS, "2 behind 0");
    assertThat(database.query("select last_error from held_message where sequence = 1").get(0))
        .contains("attempt " + MAX_ATTEMPTS + " did not end: the worker stopped or crashed");
    assertThat(database.query("select count(*) from inbox where fate = 'applied'"))
        .containsExactly(String.valueOf(HEALTHY_MESSAGES));
    assertThat(database.query("select distinct attempts from inbox order by 1"))
        .containsExactly("1");
    assertThat(database.query("select event_id from attempt")).isEmpty();

    programs.groups(database, "redrive", "K", "--reason", "mended");
    OnceAndInOrder.check(database, ledger);
  }
}
