package dev.lanekeeper.e2e.operating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A rolling update changes {@code --tags} of packaged workers. */
@ExtendWith(BrokerExtension.class)
class DifferentRulesIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Incident("workers-have-different-rules")
  @ParameterizedTest
  @CsvSource({"simple, POSTGRESQL", "push, MARIADB"})
  void newWorkerIsReadyButReceivesOnlyAfterTheOldOneHasStopped(
      String mode, DatabaseProduct product, TestBroker broker, @TempDir Path folder)
      throws Exception {
    LedgerDatabase database = new LedgerDatabase(product, folder);
    try (PlainStream stream = new PlainStream(folder, broker, "rules-" + mode, 4, database);
        RunningProgram old = stream.worker("--tags", "paid")) {
      sendAndAwait(stream, "paid");
      try (RunningProgram updated = stream.worker("--mode", mode, "--tags", "shipped");
          HealthWatch health = HealthWatch.of(updated)) {
        await().atMost(TIMEOUT).until(health::isReady);
        sendAndAwait(stream, "paid");
        String difference = "--tags \"shipped\" instead of \"paid\"";
        updated.awaitLog(TIMEOUT, difference);
        assertThat(stream.programs().operate(database, "status").stdout())
            .contains("Workers have different rules", difference);
        assertThat(
                stream
                    .programs()
                    .operate(database, "doctor", "--endpoints", broker.endpoints())
                    .stdout())
            .contains(difference);

        old.terminate();
        assertThat(old.await(TIMEOUT).exitCode()).isZero();
        sendAndAwait(stream, "shipped");
        updated.awaitLog(TIMEOUT, "was \"paid\" and is \"shipped\" now");
      }
      stream.assertOnceAndInOrder();
    }
  }

  private static void sendAndAwait(PlainStream stream, String tag) {
    for (int i = 0; i < 40; i++) {
      stream.send("order-" + i % 10, tag, "finish");
    }
    await().atMost(TIMEOUT).until(() -> stream.pending() == 0);
  }
}
