package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.LongStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Suspends a worker until its lease and its transaction expire, and then resumes it. */
@ExtendWith(BrokerExtension.class)
class SuspendedWorkerIT {
  private static final int ORDERS = 12;
  private static final int OPERATIONS = 6;
  private static final int LAST = OPERATIONS + 1;
  private static final Duration LEASE = Duration.ofSeconds(10);

  /** Selects transactions idle for longer than any handler pause: their worker is suspended. */
  private static final String STALLED_TRANSACTIONS =
      """
      select pid from pg_stat_activity
       where datname = current_database() and state = 'idle in transaction'
         and state_change < clock_timestamp() - interval '1300 milliseconds'
      """;

  @TempDir Path folder = Path.of("");

  @Incident("leases-are-lost")
  @Test
  void resumedWorkerRepeatsNoEffectAndCountsNoAttempt(TestBroker broker)
      throws InterruptedException {
    broker.createTopic("zombie", 4);
    broker.createGroup("zombie", true);
    Programs programs = new Programs(folder, broker, "zombie", "zombie");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(ORDERS, LAST, 5).withNote("pause:700");
    // No cautious start: a recorded start would look like a crash and count as an attempt.
    String[] arguments = {
      "--invisible-time",
      LEASE.toSeconds() + "s",
      "--cautious-start",
      "1ms",
      "--idle-in-transaction-timeout",
      "4s",
      "--statement-timeout",
      "4s",
      "--lock-timeout",
      "1s",
      "--defer-after", // A deferred message has no lease to lose.
      "off"
    };
    programs.replay(ledger.only(entry -> entry.sequence() < LAST));

    try (JavaProcess zombie = programs.faultyProcess(database, arguments)) {
      await().atMost(Duration.ofMinutes(3)).until(() -> database.applied() > 0);
      suspendInHandler(zombie, database);
      long stopped = System.nanoTime();
      try (RunningProgram other = programs.faultyWorker(database, arguments)) {
        assertThat(database.applied()).isLessThan(ORDERS * OPERATIONS);
        await()
            .atMost(Duration.ofSeconds(90))
            .until(() -> database.applied() == ORDERS * OPERATIONS);
        await()
            .atMost(Duration.ofSeconds(30))
            .until(() -> System.nanoTime() - stopped > LEASE.plusSeconds(2).toNanos());
        zombie.resume();
        try (HealthWatch health = HealthWatch.of(zombie)) {
          await()
              .atMost(Duration.ofSeconds(30))
              .until(() -> health.metric("lanekeeper_leases_lost_total") > 0);
        }
        programs.replay(ledger.only(entry -> entry.sequence() == LAST));
        await().atMost(Duration.ofSeconds(90)).until(() -> database.applied() >= ledger.size());
        zombie.terminate();
        other.terminate();
        assertThat(other.await(Duration.ofSeconds(40)).exitCode()).isZero();
        assertThat(zombie.await(Duration.ofSeconds(40)).exitCode()).as(zombie.stderr()).isZero();
      }
    }
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .hasSize(ORDERS)
        .allSatisfy((_, sequences) ->
            assertThat(sequences).isEqualTo(LongStream.rangeClosed(1, LAST).boxed().toList()));
    assertThat(
            database.query("select event_id from inbox where attempts <> 1 or fate <> 'applied'"))
        .isEmpty();
    assertThat(database.query("select event_id from attempt")).isEmpty();
    assertThat(database.query("select event_id from held_message")).isEmpty();
  }

  private static void suspendInHandler(JavaProcess zombie, LedgerDatabase database)
      throws InterruptedException {
    for (int attempt = 0; attempt < 5; attempt++) {
      zombie.suspend();
      try {
        await()
            .atMost(Duration.ofSeconds(3))
            .until(() -> !database.query(STALLED_TRANSACTIONS).isEmpty());
        return;
      } catch (ConditionTimeoutException betweenTwoMessages) {
        int before = database.applied();
        zombie.resume();
        await().atMost(Duration.ofSeconds(30)).until(() -> database.applied() > before);
      }
    }
    throw new AssertionError("not once stopped in mid-handler");
  }
}
