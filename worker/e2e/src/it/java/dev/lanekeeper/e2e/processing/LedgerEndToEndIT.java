package dev.lanekeeper.e2e.processing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.e2e.MainJob;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The packaged programs, end to end, in each mode. */
@ExtendWith(BrokerExtension.class)
class LedgerEndToEndIT {
  @TempDir Path folder = Path.of("");

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void packagedProgramsApplyALedgerInPullMode(TestBroker broker) throws InterruptedException {
    Map<String, String> locale = Map.of("JDK_JAVA_OPTIONS", "-Duser.language=tr -Duser.country=TR");
    MainJob.applyTwice(folder, "pull", DatabaseProduct.POSTGRESQL, locale, broker);
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void shipmentsAreSpreadOverLanes(TestBroker broker) throws InterruptedException {
    String name = "shipment";
    broker.createTopic(name, 4);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(20, 12, 2);

    programs.replay(ledger);
    programs.drain(database, "6s", "--receive-batch", "16");

    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .allSatisfy((_, sequences) -> assertThat(sequences).isEqualTo(oneTo(12)));
  }

  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({"simple, H2", "push, POSTGRESQL"})
  void failingHandlerIsRetriedUpToMaxAttempts(
      String mode, DatabaseProduct product, TestBroker broker) throws InterruptedException {
    String name = ("fail-" + mode + "-" + product).toLowerCase(Locale.ROOT);
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    TestLedger ledger =
        new TestLedger()
            .add("create", "P", "t1", 1, 100, "")
            .add("add", "P", "t2", 2, 200, "fail:999")
            .add("create", "Q", "t1", 1, 1000, "")
            .add("add", "Q", "t2", 2, 2000, "fail:2")
            .add("add", "P", "t3", 3, 300, "")
            .add("add", "Q", "t3", 3, 3000, "");

    programs.replay(ledger);
    ProgramResult result =
        programs.drain(
            database, "6s", "--mode", mode, "--max-attempts", "3", "--on-exhausted", "skip");

    assertThat(database.balances()).isEqualTo(ledger.balances("fail:999"));
    assertThat(database.query("select event_id || ' ' || attempts from held_message"))
        .containsExactly("2 3");
    assertThat(
            database.query(
                "select fate || ' ' || attempts from inbox where attempts > 1 order by 1"))
        .containsExactly("applied 3", "dead-lettered 3");
    JsonNode summary = MainJob.summary(result);
    assertThat(summary.path("attempts").asInt()).isEqualTo(4 + 3 + 3);
    assertThat(summary.path("dead-lettered").asInt()).isEqualTo(1);
  }

  private static List<Long> oneTo(long last) {
    return LongStream.rangeClosed(1, last).boxed().toList();
  }
}
