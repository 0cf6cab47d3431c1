package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Checkout;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.Sender;
import dev.lanekeeper.testing.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A team fills a hole by replaying an export, with the README's options and handler. */
@ExtendWith(BrokerExtension.class)
class ReplayedExportIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Path INPUT = Checkout.ROOT.resolve("worker/e2e/src/test/resources/export");
  private static final Path HANDLER = Checkout.ROOT.resolve("worker/samples/one-file/Shop.java");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachPurchaseIsBookedOnce(boolean isExportFirst, TestBroker broker, @TempDir Path folder)
      throws Exception {
    String name = "export-" + UUID.randomUUID();
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    try (Sender application = new Sender(broker.endpoints(), name)) {
      if (isExportFirst) {
        replayExport(programs);
        sendPurchases(application);
      } else {
        sendPurchases(application);
        replayExport(programs);
      }
      // These show when the worker has passed all earlier messages of each customer.
      application.sendPlain("plain", "end-1", "{\"amount\": 0}");
      application.sendPlain("marks", "end-2", "{\"amount\": 0}");
    }

    try (RunningProgram worker =
        programs.worker(database, "--handler=" + HANDLER, "--dedup-key=key")) {
      await()
          .atMost(TIMEOUT)
          .untilAsserted(() ->
              assertThat(database.query("select event_id from inbox"))
                  .as(worker::stderr)
                  .contains("end-1", "end-2"));
    }

    assertThat(database.query("select total from sales")).containsExactly("40.00", "40.00");
  }

  private static void sendPurchases(Sender application) throws IOException {
    for (String line : Files.readAllLines(INPUT.resolve("live.jsonl"))) {
      JsonNode message = JsonMapper.shared().readTree(line);
      application.sendPlain(
          message.path("group").asString(),
          message.at("/keys/0").asString(),
          message.path("tag").asString(),
          message.path("body").asString());
    }
  }

  private static void replayExport(Programs programs) throws InterruptedException {
    programs.replay(
        INPUT.resolve("export.jsonl").toString(),
        "--group-field=customer",
        "--id-field=id",
        "--type=purchase",
        "--no-sequence");
  }
}
