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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Workers extend their own leases. */
@Execution(ExecutionMode.CONCURRENT)
@ExtendWith(BrokerExtension.class)
@Tag("proxy")
class LeaseIT {
  @TempDir Path folder = Path.of("");

  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void handlerLongerThanTheInvisibleTimeRunsOnce(String mode, TestBroker broker)
      throws InterruptedException {
    String name = "lease-" + mode;
    broker.createTopic(name, 1);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    TestLedger ledger =
        new TestLedger()
            .add("create", "A", "t1", 1, 100, "pause:14000")
            .add("add", "A", "t2", 2, 1, "");
    programs.replay(ledger);

    ProgramResult result =
        programs.drain(
            database, "16s", "--mode", mode, "--invisible-time", "10s", "--receive-batch", "2");

    JsonNode summary = JsonMapper.shared().readTree(result.stdout()).get(0);
    assertThat(summary.path("attempts").asInt()).isEqualTo(2);
    assertThat(summary.path("applied").asInt()).isEqualTo(2);
    assertThat(summary.path("duplicate").asInt()).isZero();
    assertThat(database.balances()).isEqualTo(ledger.balances());
  }
}
