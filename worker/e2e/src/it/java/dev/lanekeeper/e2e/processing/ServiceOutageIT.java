package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.telemetry.LogEvent;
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

/** A service of the handler is down on a quiet topic. It is up while a file exists. */
@ExtendWith(BrokerExtension.class)
class ServiceOutageIT {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @Test
  void oneGroupIsNoOutageAndOnlyASuccessEndsTheOutageOfSeveral(
      TestBroker broker, @TempDir Path folder) throws Exception {
    Path service = folder.resolve("service");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    try (PlainStream stream = new PlainStream(folder, broker, "service-outage", 1, database);
        RunningProgram worker =
            stream.worker("--outage-threshold", "1s", "--backoff-max", "200ms")) {
      stream.send("first", "service " + service);
      await().atMost(TIMEOUT).ignoreExceptions().until(() -> stream.deferred() == 1);
      await()
          .during(Duration.ofSeconds(3))
          .atMost(TIMEOUT)
          .until(() -> worker.count(LogEvent.OUTAGE_BEGAN) == 0);

      stream.send("second", "service " + service);
      worker.awaitEvent(TIMEOUT, LogEvent.OUTAGE_BEGAN);
      await()
          .during(Duration.ofSeconds(8))
          .atMost(TIMEOUT)
          .until(() -> worker.count(LogEvent.OUTAGE_ENDED) == 0);

      Files.createFile(service);
      worker.awaitEvent(TIMEOUT, LogEvent.OUTAGE_ENDED);
      await().atMost(TIMEOUT).untilAsserted(stream::assertOnceAndInOrder);
      assertThat(worker.count(LogEvent.OUTAGE_BEGAN)).isOne();
    }
  }
}
