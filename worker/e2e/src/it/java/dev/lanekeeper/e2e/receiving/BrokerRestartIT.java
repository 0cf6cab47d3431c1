package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.FaultProxy.Fault;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.LocalTestBroker;
import dev.lanekeeper.testing.OnceAndInOrder;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Kills and restarts the broker and proxy (one process here) while workers run. Each test starts
 * its own broker.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("long")
class BrokerRestartIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  /**
   * The slow message must still be unacknowledged when the broker loses its lock. Its first attempt
   * must also outlast the broker's restart.
   */
  private static final String[] OPTIONS = {
    "--receive-loops",
    "4",
    "--receive-batch",
    "1",
    "--outage-threshold",
    "2s",
    "--max-attempts",
    "3",
    "--defer-after",
    "off",
    "--idle-in-transaction-timeout",
    "5m"
  };

  @TempDir Path folder = Path.of("");

  /** The kill under load loses the broker's order locks. */
  @Test
  void workersSurviveBrokerKillsUnderLoadAndWhileIdle() throws InterruptedException, IOException {
    TestLedger slow =
        new TestLedger()
            .add("create", "slow", "t1", 1, 100, "wait:" + folder.resolve("go-on"))
            .add("add", "slow", "t2", 2, 1, "")
            .add("add", "slow", "t3", 3, 1, "");
    TestLedger load = TestLedger.interleaved(60, 4, 8).withNote("pause:250"); // Takes seconds.
    TestLedger later = TestLedger.interleaved(60, 4, 8).withSuffix("-later");

    try (LocalTestBroker broker = LocalTestBroker.start()) {
      Programs slowPrograms = programs(broker, "slow", 1);
      Programs programs = programs(broker, "load", 4);
      LedgerDatabase slowDatabase = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
      LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
      try (RunningProgram one = slowPrograms.faultyWorker(slowDatabase, OPTIONS);
          RunningProgram other = slowPrograms.faultyWorker(slowDatabase, OPTIONS);
          RunningProgram loaded = programs.faultyWorker(database, OPTIONS);
          HealthWatch oneHealth = HealthWatch.of(one);
          HealthWatch otherHealth = HealthWatch.of(other);
          HealthWatch health = HealthWatch.of(loaded)) {
        slowPrograms.replay(slow);
        programs.replay(load);
        await()
            .atMost(TIMEOUT)
            .until(() -> received(oneHealth, otherHealth) == 1 && database.applied() > 20);
        assertThat(database.applied()).isLessThan(load.size());

        broker.kill();
        broker.loseOrderLocks();
        await().atMost(TIMEOUT).until(() -> !health.isReady());
        broker.startAgain();
        // The queue is redelivered while the first worker is still processing its message.
        await().atMost(TIMEOUT).until(() -> received(oneHealth, otherHealth) > 1);
        assertThat(slowDatabase.applied()).isZero();
        Files.createFile(folder.resolve("go-on"));
        await().atMost(TIMEOUT).until(() -> slowDatabase.applied() == slow.size());
        await().atMost(TIMEOUT).until(() -> database.applied() == load.size() && health.isReady());
        await().atMost(TIMEOUT).until(() -> broker.lag("load", "load") == 0);

        broker.kill();
        await().atMost(TIMEOUT).until(() -> !health.isReady());
        broker.startAgain();
        programs.replay(later);
        await().atMost(TIMEOUT).until(() -> database.applied() == load.size() + later.size());
        await().atMost(TIMEOUT).until(health::isReady);
        await().atMost(TIMEOUT).until(() -> broker.lag("load", "load") == 0);
        await().atMost(TIMEOUT).until(() -> broker.lag("slow", "slow") == 0);

        assertThat(health.readiness()).containsExactly(true, false, true, false, true);
        assertThat(health.liveness()).containsExactly(true);
        stop(one);
        stop(other);
        stop(loaded);
        assertThat(loaded.stderr().lines().filter(line -> line.contains("could be received")))
            .as(loaded.stderr())
            .hasSize(2);
        assertThat(loaded.stderr().lines().filter(line -> line.contains("receiving works")))
            .hasSize(2);
      }
      OnceAndInOrder.check(slowDatabase, slow);
      OnceAndInOrder.check(database, load.and(later));
    }
  }

  /** The proxy already knows the topic, but cannot reach its broker yet. */
  @Test
  void workerWaitsForARestartingBroker() throws InterruptedException {
    try (LocalTestBroker broker = LocalTestBroker.start()) {
      Programs programs = programs(broker, "early", 1);
      broker.kill();
      broker.startAgain();
      try (FaultProxy proxy = broker.insertFaultProxy()) {
        proxy.set(Fault.REFUSING);
        try (RunningProgram worker =
            programs.worker(new LedgerDatabase(DatabaseProduct.H2, folder), "--mode", "push")) {
          worker.awaitLog(TIMEOUT, "in case the broker has just started");
          proxy.set(Fault.NONE);
          worker.awaitEvent(TIMEOUT, LogEvent.RECEIVING);
          stop(worker);
        }
      }
    }
  }

  private Programs programs(LocalTestBroker broker, String name, int queues) {
    broker.createTopic(name, queues);
    broker.createGroup(name, true);
    return new Programs(folder, broker, name, name);
  }

  private static double received(HealthWatch one, HealthWatch other) {
    return one.metric("lanekeeper_received_total") + other.metric("lanekeeper_received_total");
  }

  private static void stop(RunningProgram worker) throws InterruptedException {
    worker.terminate();
    assertThat(worker.await(Duration.ofSeconds(40)).exitCode()).as(worker.stderr()).isZero();
  }
}
