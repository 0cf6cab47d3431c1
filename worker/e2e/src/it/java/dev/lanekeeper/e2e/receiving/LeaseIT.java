package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Leases in simple mode. */
@ExtendWith(BrokerExtension.class)
class LeaseIT {
  @TempDir Path folder = Path.of("");

  @Test
  void handlerLongerThanTheInvisibleTimeRunsOnce(TestBroker broker) throws InterruptedException {
    broker.createTopic("lease", 1);
    broker.createGroup("lease", true);
    Programs programs = new Programs(folder, broker, "lease", "lease");
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    TestLedger ledger =
        new TestLedger()
            .add("create", "A", "t1", 1, 100, "pause:14000")
            .add("add", "A", "t2", 2, 1, "");
    programs.replay(ledger);

    ProgramResult result =
        programs.drain(database, "16s", "--invisible-time", "10s", "--receive-batch", "2");

    JsonNode summary = JsonMapper.shared().readTree(result.stdout()).get(0);
    assertThat(summary.path("attempts").asInt()).isEqualTo(2);
    assertThat(summary.path("applied").asInt()).isEqualTo(2);
    assertThat(summary.path("duplicate").asInt()).isZero();
    assertThat(database.balances()).isEqualTo(ledger.balances());
  }
}
