package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Jars;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.PlainStream;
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
        JavaProcess worker =
            stream.worker(Jars.worker(), "--outage-threshold", "1s", "--backoff-max", "200ms")) {
      stream.send("first", "service " + service);
      await().atMost(TIMEOUT).ignoreExceptions().until(() -> stream.deferred() == 1);
      await()
          .during(Duration.ofSeconds(3))
          .atMost(TIMEOUT)
          .until(() -> !worker.stderr().contains("outage:"));

      stream.send("second", "service " + service);
      worker.awaitLog(TIMEOUT, "outage:");
      await()
          .during(Duration.ofSeconds(8))
          .atMost(TIMEOUT)
          .until(() -> !worker.stderr().contains("outage over"));

      Files.createFile(service);
      worker.awaitLog(TIMEOUT, "outage over");
      await().atMost(TIMEOUT).untilAsserted(stream::assertOnceAndInOrder);
      assertThat(worker.stderr()).containsOnlyOnce("outage:");
    }
  }
}
