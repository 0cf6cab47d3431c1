package dev.lanekeeper.localbroker;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With small files, a soak exhausts the broker's limit on open files. */
class LargeFilesIT {
  @Test
  void fileOfAQueueHasRoomForManyMessages(@TempDir Path data) throws Exception {
    try (BrokerProcess broker =
        BrokerProcess.launch(
            "--data=" + data, "--port=0", "--topic=ledger:1", "--group=worker", "--large-files")) {
      Client client = new Client(broker.ready());
      client.send("ledger", "a", "first");
      assertThat(client.receive("worker", "ledger", 1)).containsExactly("first");
    }

    assertThat(data.resolve("store/consumequeue/ledger/0/" + "0".repeat(20))).hasSize(20 * 300_000);
  }
}
