package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.HealthWatch;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Workers keep the groups of one queue independent. */
@ExtendWith(BrokerExtension.class)
class IsolationIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  @TempDir Path folder = Path.of("");

  @Incident("a-handler-hangs")
  @ParameterizedTest
  @CsvSource({"simple, MARIADB, 7s", "push, POSTGRESQL, 28s"})
  void hangingGroupDelaysNoOtherAndContinuesInOrderInTheNextWorker(
      String mode, DatabaseProduct product, String drainTimeout, TestBroker broker)
      throws Exception {
    String name = "isolation-" + mode;
    try (PlainStream stream =
            new PlainStream(folder, broker, name, 1, new LedgerDatabase(product, folder));
        RunningProgram first = stream.worker("--mode", mode, "--drain-timeout", drainTimeout);
        HealthWatch health = HealthWatch.of(first)) {
      stream.send("hanging", "first-attempt sleep 600000");
      for (int i = 0; i < 40; i++) {
        stream.send("hanging", "finish");
        stream.send("healthy", "finish");
      }
      await().atMost(TIMEOUT).until(() -> stream.applied("healthy").size() == 40);
      await().atMost(TIMEOUT).until(() -> health.metric("lanekeeper_deferred_largest_group") == 41);
      assertThat(stream.applied("hanging")).isEmpty();
      assertThat(health.metric("lanekeeper_held_oldest_seconds")).isZero();
      first.close();

      ProgramResult second =
          stream
              .worker("--mode", mode, "--handler-timeout", "2s", "--until-idle", "1s")
              .await(TIMEOUT);

      assertThat(second.exitCode()).as(second.stderr()).isZero();
      assertThat(second.stderr()).contains("handler hangs", "StepsHandler.run");
      stream.assertOnceAndInOrder();
      assertThat(stream.deferred()).isZero();
    }
  }
}
