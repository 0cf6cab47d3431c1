package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * One of two workers freezes in a transaction, and is later killed. The limits here only exclude
 * that a lock or timeout has expired; the benchmark measures the times.
 */
@ExtendWith(BrokerExtension.class)
@Execution(ExecutionMode.CONCURRENT)
class GoneWorkerIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({"pull, POSTGRESQL", "simple, MARIADB"})
  void queuesDeferredGroupsAndTransactionsAreTakenOver(
      String mode, DatabaseProduct product, TestBroker broker) throws Exception {
    LedgerDatabase database = new LedgerDatabase(product, folder);
    database.migrate();
    String[] options = {"--mode=" + mode, "--idle-in-transaction-timeout=10m"};
    Path latch = folder.resolve("latch");
    try (PlainStream stream = new PlainStream(folder, broker, "gone-" + mode, 4, database);
        JavaProcess victim = stream.worker(Jars.worker(), options);
        HealthWatch health = HealthWatch.of(victim)) {
      stream.send("locked", "await " + latch);
      await()
          .atMost(TIMEOUT)
          .until(() -> victim.stderr().contains("waiting for " + latch) && stream.deferred() == 1);
      try (JavaProcess survivor = stream.worker(Jars.worker(), options)) {
        survivor.awaitLog(TIMEOUT, "receiving:");
        victim.suspend();
        Files.createFile(latch);
        assertContinuesSoon(stream);

        victim.resume();
        victim.awaitLog(TIMEOUT, "it has joined again");
        awaitShare(stream, health);
        victim.kill();
        assertContinuesSoon(stream);
      }
    }
    assertThat(database.query("select distinct attempts from inbox")).containsExactly("1");
  }

  private static void awaitShare(PlainStream stream, HealthWatch worker) {
    await().atMost(TIMEOUT).until(worker::isReady);
    double before = worker.metric("lanekeeper_received_total");
    await()
        .atMost(TIMEOUT)
        .pollInSameThread()
        .until(
            () -> {
              sendAndAwait(stream);
              return worker.metric("lanekeeper_received_total") > before;
            });
  }

  private static void assertContinuesSoon(PlainStream stream) {
    long start = System.nanoTime();
    sendAndAwait(stream);
    assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofSeconds(50));
  }

  private static void sendAndAwait(PlainStream stream) {
    IntStream.range(0, 20).forEach(order -> stream.send("order-" + order, "finish"));
    stream.awaitApplied();
  }
}
