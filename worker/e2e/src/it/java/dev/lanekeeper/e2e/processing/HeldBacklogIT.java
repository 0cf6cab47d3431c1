package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two packaged workers hold a backlog in shared transactions, and redrive it in others. */
@ExtendWith(BrokerExtension.class)
@Tag("long")
class HeldBacklogIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final int GROUPS = 8;
  private static final int MESSAGES = 50;

  /** The message of each broken group that fails. It lies within a batch. */
  private static final int FAILING = 3;

  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({"simple, POSTGRESQL", "push, MARIADB", "pull, POSTGRESQL"})
  void eachMessageIsAppliedOnceAndInOrder(String mode, DatabaseProduct product, TestBroker broker)
      throws Exception {
    LedgerDatabase database = new LedgerDatabase(product, folder);
    String[] options = {"--mode=" + mode, "--messages-per-transaction=32", "--max-attempts=1"};
    try (PlainStream stream = new PlainStream(folder, broker, "held-" + mode, 8, database)) {
      // These rows make the failing messages violate a key.
      IntStream.range(0, GROUPS).forEach(group -> database.execute(insert(group)));
      for (int message = 0; message < MESSAGES; message++) {
        for (int group = 0; group < GROUPS; group++) {
          stream.send("broken-" + group, message == FAILING ? "sql " + insert(group) : "finish");
          stream.send("healthy-" + group, "finish");
        }
      }
      int held = GROUPS * (MESSAGES - FAILING);

      try (JavaProcess first = stream.workerProcess(Map.of(), options);
          JavaProcess second = stream.workerProcess(Map.of(), options)) {
        await()
            .atMost(TIMEOUT)
            .failFast(() -> !first.isAlive() || !second.isAlive())
            .untilAsserted(() -> {
              assertThat(database.query("select event_id from held_message")).hasSize(held);
              assertThat(stream.pending()).isEqualTo(held);
            });

        database.execute("delete from seen");
        stream.programs().groups(database, "redrive", "--all-parked", "--reason", "mended");
        stream.awaitApplied();
      }
    }
  }

  private static String insert(int group) {
    return "insert into seen (id) values (" + (100 + group) + ")";
  }
}
