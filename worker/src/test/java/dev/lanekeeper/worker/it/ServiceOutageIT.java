package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.program.jdbc.DatabaseProduct;
import dev.lanekeeper.worker.testing.BrokerExtension;
import dev.lanekeeper.worker.testing.Jars;
import dev.lanekeeper.worker.testing.JavaProcess;
import dev.lanekeeper.worker.testing.LedgerDatabase;
import dev.lanekeeper.worker.testing.PlainStream;
import dev.lanekeeper.worker.testing.TestBroker;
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
      await().during(Duration.ofSeconds(3)).until(() -> !worker.stderr().contains("outage:"));

      stream.send("second", "service " + service);
      await().atMost(TIMEOUT).until(() -> worker.stderr().contains("outage:"));
      await().during(Duration.ofSeconds(8)).until(() -> !worker.stderr().contains("outage over"));

      Files.createFile(service);
      await().atMost(TIMEOUT).until(() -> worker.stderr().contains("outage over"));
      await().atMost(TIMEOUT).untilAsserted(stream::assertOnceAndInOrder);
      assertThat(worker.stderr()).containsOnlyOnce("outage:");
    }
  }
}
