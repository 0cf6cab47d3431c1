package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RestartablePostgres;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The database is stopped and started while its workers are paused, in both modes. */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class PauseIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int ORDERS = 100;
  private static final int OPERATIONS = 4;

  @TempDir Path folder = Path.of("");

  @Test
  void databaseCanBeStoppedWhileTheConsumerGroupIsPaused(TestBroker broker) throws Exception {
    String name = "maintenance";
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    TestLedger before = TestLedger.interleaved(ORDERS, OPERATIONS, 7);
    TestLedger during = before.withSuffix("-during");
    TestLedger ledger = before.and(during);

    try (RestartablePostgres server = RestartablePostgres.start()) {
      LedgerDatabase database = new LedgerDatabase(server);
      try (RunningProgram simple = programs.worker(database, "--outage-threshold", "3s");
          HealthWatch simpleHealth = HealthWatch.of(simple);
          RunningProgram push =
              programs.worker(database, "--mode", "push", "--outage-threshold", "3s");
          HealthWatch pushHealth = HealthWatch.of(push)) {
        programs.replay(before);
        await().atMost(TIMEOUT).until(() -> database.applied() > 50);
        ProgramResult pause = programs.operate(database, "pause", "--reason", "new disk");
        assertThat(pause.exitCode()).as(pause.stdout() + pause.stderr()).isZero();
        assertThat(pause.stdout()).contains("is paused by").contains(": new disk");
        int applied = database.applied();

        programs.replay(during);
        server.stopGracefully();
        try (RunningProgram late = programs.worker(database)) {
          assertThat(late.await(TIMEOUT).exitCode()).as("started without a database").isEqualTo(69);
        }
        assertThat(simpleHealth.metric("lanekeeper_paused")).isEqualTo(1);
        server.startAgain();
        assertThat(database.applied()).isEqualTo(applied);
        assertThat(simpleHealth.readiness()).containsExactly(true);
        assertThat(pushHealth.readiness()).containsExactly(true);

        try (RunningProgram late = programs.workerProcess(database);
            HealthWatch lateHealth = HealthWatch.of(late)) {
          await().atMost(TIMEOUT).until(() -> lateHealth.metric("lanekeeper_paused") == 1);
          assertThat(database.applied()).isEqualTo(applied);
          assertThat(programs.operate(database, "resume").exitCode()).isZero();
          await().atMost(TIMEOUT.multipliedBy(3)).until(() -> database.applied() >= ledger.size());
          // The others can finish the backlog before this worker has noticed the end of the pause.
          await()
              .atMost(TIMEOUT)
              .until(() -> !database.query("select state from worker").contains("paused"));
        }
        assertThat(simple.stderr()).doesNotContain("outage");
        assertThat(push.stderr()).doesNotContain("outage");
        stop(simple);
        stop(push);
      }
      assertThat(database.balances()).isEqualTo(ledger.balances());
      assertThat(database.commits())
          .hasSize(2 * ORDERS)
          .allSatisfy((_, sequences) ->
              assertThat(sequences)
                  .isEqualTo(LongStream.rangeClosed(1, OPERATIONS).boxed().toList()));
      assertThat(database.query("select distinct attempts from inbox")).containsExactly("1");
      assertThat(database.query("select state from worker order by 1"))
          .as("one killed worker and two stopped workers")
          .isEqualTo(List.of("receiving", "stopped", "stopped"));
    }
  }

  private static void stop(RunningProgram worker) throws InterruptedException {
    worker.terminate();
    assertThat(worker.await(TIMEOUT).exitCode()).as(worker.stderr()).isZero();
  }
}
