package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The worker has its pool to itself, so it keeps no part of it for an application. */
@ExtendWith(BrokerExtension.class)
class DefaultConcurrencyIT {
  private static final int DEFAULT_CONCURRENCY = 16;
  private static final String OPEN_TRANSACTIONS =
      """
      select pid from pg_stat_activity
       where datname = current_database() and state = 'idle in transaction'
      """;

  @Test
  void sixteenHandlersRunAtOnce(@TempDir Path folder, TestBroker broker) throws Exception {
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    Path latch = folder.resolve("latch");
    try (PlainStream stream = new PlainStream(folder, broker, "default-concurrency", 1, database)) {
      for (int group = 0; group < 2 * DEFAULT_CONCURRENCY; group++) {
        stream.send("group-" + group, "await " + latch);
      }

      try (RunningProgram worker = stream.worker()) {
        await()
            .atMost(Duration.ofMinutes(1))
            .untilAsserted(() ->
                assertThat(database.query(OPEN_TRANSACTIONS))
                    .as(worker::stderr)
                    .hasSizeGreaterThanOrEqualTo(DEFAULT_CONCURRENCY));
        Files.createFile(latch);
      }
    }
  }
}
