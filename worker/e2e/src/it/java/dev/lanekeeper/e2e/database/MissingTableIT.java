package dev.lanekeeper.e2e.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.OnceAndInOrder;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A worker that can settle nothing is not ready, even though its database answers. */
@ExtendWith(BrokerExtension.class)
class MissingTableIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path folder = Path.of("");

  @Test
  void missingTableCausesAnOutageUntilItIsRestored(TestBroker broker) throws InterruptedException {
    String name = "missing-table";
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(10, 3, 7);

    try (RunningProgram worker = programs.worker(database, "--outage-threshold", "1s");
        HealthWatch health = HealthWatch.of(worker)) {
      await().atMost(TIMEOUT).until(health::isReady);
      database.execute("alter table inbox rename to misplaced");
      programs.replay(ledger);
      await().atMost(TIMEOUT).until(() -> !health.isReady());
      assertThat(health.metric("lanekeeper_outage{side=\"settling\"")).isEqualTo(1);
      worker.awaitLog(TIMEOUT, "worker.jar doctor");

      database.execute("alter table misplaced rename to inbox");
      await().atMost(TIMEOUT).until(() -> database.applied() == ledger.size());
      await().atMost(TIMEOUT).until(health::isReady);
    }
    OnceAndInOrder.check(database, ledger);
  }

  @Test
  void dumpThatLocksAllTablesIsAnOutage(TestBroker broker) throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    try (PlainStream stream = new PlainStream(folder, broker, "locked-tables", 1, database);
        RunningProgram worker = stream.worker("--outage-threshold=1s");
        Handle dump = Jdbi.open(database.url())) {
      worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
      String lock =
          "lock "
              + String.join(
                  ", ",
                  database.query("select tablename from pg_tables where schemaname = 'public'"))
              + " in share mode nowait";
      // Waiting for the locks one by one could deadlock with the worker.
      dump.begin().execute("savepoint unlocked");
      await()
          .atMost(TIMEOUT)
          .ignoreExceptions()
          .untilAsserted(() -> dump.execute("rollback to unlocked; " + lock));
      stream.send("A", "finish");
      worker.awaitEvent(TIMEOUT, LogEvent.OUTAGE_BEGAN);
      dump.rollback();
      stream.awaitApplied();
      worker.awaitEvent(TIMEOUT, LogEvent.OUTAGE_ENDED);
    }
  }
}
