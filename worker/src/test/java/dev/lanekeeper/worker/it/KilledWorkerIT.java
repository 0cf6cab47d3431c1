package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers that are killed with SIGKILL in the middle of their work. */
@ExtendWith(BrokerExtension.class)
class KilledWorkerIT {
  private static final int ORDERS = 20;
  private static final int OPERATIONS = 12;

  /** Test brokers expire a killed push client after 20 s, production brokers after 120 s. */
  private static final Duration COMPLETION_TIMEOUT = Duration.ofMinutes(4);

  private static final String SHARED = "lanekeeper_shared_transactions_total{result=\"committed\"}";

  @TempDir Path folder = Path.of("");

  @Incident("a-worker-is-down")
  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({"push,POSTGRESQL", "simple,MARIADB"}) // ModelIT kills in simple mode on PostgreSQL.
  void survivorFinishesInOrderWhenOneOfTwoWorkersIsKilled(
      String mode, DatabaseProduct product, TestBroker broker) throws InterruptedException {
    String name = "kill-" + mode + "-" + product;
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    TestLedger ledger = TestLedger.interleaved(ORDERS, OPERATIONS, 3).withNote("pause:400");
    List<String> options = new ArrayList<>(List.of("--mode", mode, "--invisible-time", "10s"));
    if (mode.equals("simple")) { // The kill then aborts a transaction that spans several groups.
      options.addAll(List.of("--messages-per-transaction", "4", "--cautious-start", "0s"));
    }
    String[] arguments = options.toArray(String[]::new);
    database.migrate();

    programs.replay(ledger);
    // Without the pause, one worker could apply everything while the other one starts.
    assertThat(programs.operate(database, "pause", "--reason=test").exitCode()).isZero();

    try (JavaProcess one = programs.faultyWorker(database, arguments);
        JavaProcess other = programs.faultyWorker(database, arguments)) {
      one.awaitLog(Duration.ofMinutes(3), "is paused");
      other.awaitLog(Duration.ofMinutes(3), "is paused");
      assertThat(programs.operate(database, "resume").exitCode()).isZero();
      one.awaitLog(Duration.ofMinutes(1), "the pause is over");
      other.awaitLog(Duration.ofMinutes(1), "the pause is over");
      await().atMost(Duration.ofMinutes(1)).until(() -> database.applied() > 20);
      boolean otherDies = mode.equals("simple") && !commitsSharedTransactions(one, other);
      JavaProcess victim = otherDies ? other : one;
      JavaProcess survivor = otherDies ? one : other;
      victim.kill();
      assertThat(database.applied()).isLessThan(ledger.size());
      await()
          .atMost(COMPLETION_TIMEOUT)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(
              () ->
                  assertThat(database.applied())
                      .as(survivor::stderr)
                      .isGreaterThanOrEqualTo(ledger.size()));
      survivor.terminate();
      assertThat(survivor.await(Duration.ofSeconds(60)).exitCode()).isZero();
    }
    assertEveryOperationOnceAndInOrder(database, ledger);
  }

  /**
   * Waits for a shared transaction, and returns whether {@code one} committed any. The broker may
   * have assigned all queues to the other worker.
   */
  private static boolean commitsSharedTransactions(JavaProcess one, JavaProcess other) {
    try (HealthWatch oneHealth = HealthWatch.of(one);
        HealthWatch otherHealth = HealthWatch.of(other)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> oneHealth.metric(SHARED) > 0 || otherHealth.metric(SHARED) > 0);
      return oneHealth.metric(SHARED) > 0;
    }
  }

  private static void assertEveryOperationOnceAndInOrder(
      LedgerDatabase database, TestLedger ledger) {
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .hasSize(ORDERS)
        .allSatisfy(
            (order, sequences) ->
                assertThat(sequences)
                    .isEqualTo(LongStream.rangeClosed(1, OPERATIONS).boxed().toList()));
    assertThat(database.query("select event_id from held_message")).isEmpty();
  }
}
