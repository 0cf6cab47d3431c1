package dev.lanekeeper.worker.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.engine.internal.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.ContainerTestBroker;
import dev.lanekeeper.testing.JavaProcess;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.testcontainers.DockerClientFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The packaged programs, end to end, in each mode. */
@ExtendWith(BrokerExtension.class)
class LedgerEndToEndIT {
  @TempDir Path folder = Path.of("");

  @Tag("basic")
  @ParameterizedTest
  @Execution(ExecutionMode.CONCURRENT)
  @CsvSource({
    "simple, H2, LC_ALL, C",
    "push, POSTGRESQL, JDK_JAVA_OPTIONS, -Duser.language=fa -Duser.country=IR"
  })
  void packagedProgramsApplyALedgerInAnyLocale(
      String mode, DatabaseProduct product, String variable, String locale, TestBroker broker)
      throws InterruptedException {
    applyTwice(mode, product, Map.of(variable, locale), broker);
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void packagedProgramsApplyALedgerInPullMode(TestBroker broker) throws InterruptedException {
    Map<String, String> locale = Map.of("JDK_JAVA_OPTIONS", "-Duser.language=tr -Duser.country=TR");
    applyTwice("pull", DatabaseProduct.POSTGRESQL, locale, broker);
  }

  private void applyTwice(
      String mode, DatabaseProduct product, Map<String, String> variables, TestBroker broker)
      throws InterruptedException {
    String name = ("main-" + mode + "-" + product).toLowerCase(Locale.ROOT);
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name).with(variables);
    LedgerDatabase database = new LedgerDatabase(product, folder);
    TestLedger ledger = TestLedger.interleaved(20, 12, 1).withSuffix("-caf\u00e9-\u4e2d");

    programs.replay(ledger);
    JsonNode first =
        summary(
            programs.stopAfter(
                ledger.size(), Fate.APPLIED, programs.worker(database, "--mode", mode)));
    assertThat(first.path("applied").asInt()).isEqualTo(ledger.size());
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .hasSize(20)
        .allSatisfy((order, sequences) -> assertThat(sequences).isEqualTo(oneTo(12)));

    programs.replay(ledger);
    JsonNode second =
        summary(
            programs.stopAfter(
                ledger.size(), Fate.DUPLICATE, programs.worker(database, "--mode", mode)));
    assertThat(second.path("applied").asInt()).isZero();
    assertThat(second.path("duplicate").asInt()).isEqualTo(ledger.size());
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.applied()).isEqualTo(ledger.size());
  }

  @Tag("basic")
  @Test
  @EnabledIf(value = "hasDocker", disabledReason = "no Docker engine")
  void packagedProgramsApplyALedgerOnApachesImage() throws InterruptedException {
    try (TestBroker image = ContainerTestBroker.start()) {
      applyTwice("simple", DatabaseProduct.H2, Map.of(), image);
      applyTwice("push", DatabaseProduct.POSTGRESQL, Map.of(), image);
    }
  }

  static boolean hasDocker() {
    return DockerClientFactory.instance().isDockerAvailable();
  }

  @Test
  @Execution(ExecutionMode.CONCURRENT)
  void batchesAreSpreadOverLanes(TestBroker broker) throws InterruptedException {
    String name = "batch";
    broker.createTopic(name, 4);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(20, 12, 2);

    programs.replay(ledger);
    programs.drain(database, "6s", "--receive-batch", "16");

    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .allSatisfy((order, sequences) -> assertThat(sequences).isEqualTo(oneTo(12)));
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
    JavaProcess.Result result =
        programs.drain(
            database, "6s", "--mode", mode, "--max-attempts", "3", "--on-exhausted", "skip");

    assertThat(database.balances()).isEqualTo(ledger.balances("fail:999"));
    assertThat(database.query("select event_id || ' ' || attempts from held_message"))
        .containsExactly("2 3");
    assertThat(
            database.query(
                "select fate || ' ' || attempts from inbox where attempts > 1 order by 1"))
        .containsExactly("applied 3", "dead-lettered 3");
    JsonNode summary = summary(result);
    assertThat(summary.path("attempts").asInt()).isEqualTo(4 + 3 + 3);
    assertThat(summary.path("dead-lettered").asInt()).isEqualTo(1);
  }

  private static JsonNode summary(JavaProcess.Result result) {
    return JsonMapper.shared().readTree(result.stdout()).get(0);
  }

  private static List<Long> oneTo(long last) {
    return LongStream.rangeClosed(1, last).boxed().toList();
  }
}
