package dev.lanekeeper.e2e.receiving;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.BrokerExtension;
import dev.lanekeeper.testing.Incident;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.RunningProgram;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tests that messages are applied in order for each cause of out-of-order delivery. */
@ExtendWith(BrokerExtension.class)
class OutOfOrderDeliveryIT {
  private static final int ORDERS = 20;
  private static final int OPERATIONS = 12;

  @TempDir Path folder = Path.of("");

  @Incident("many-early-arrivals")
  @Execution(ExecutionMode.CONCURRENT)
  @ParameterizedTest
  @ValueSource(strings = {"simple", "push"})
  void orderIsKeptWithAnUnorderedConsumerGroup(String mode, TestBroker broker) throws Exception {
    String name = "concurrent-" + mode;
    broker.createTopic(name, 4);
    broker.createGroup(name, false);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(ORDERS, OPERATIONS, 5);
    programs.replay(ledger);

    JsonNode summary =
        applyAll(
            programs, database, "--mode", mode, "--receive-batch", "32", "--preflight", "warn");

    assertInOrder(database, ledger);
    assertThat(summary.path("applied").asInt()).isEqualTo(ledger.size());
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void orderIsKeptWithALaggingProducerAndTheSmallestPool(TestBroker broker) throws Exception {
    String name = "two-producers";
    broker.createTopic(name, 4);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.H2, folder);
    TestLedger ledger = TestLedger.interleaved(ORDERS, OPERATIONS, 6);
    programs.replay(ledger.only(entry -> entry.sequence() % 2 == 0));
    programs.replay(ledger.only(entry -> entry.sequence() % 2 == 1));

    JsonNode summary = applyAll(programs, database, "--db-pool-size", "2");

    assertInOrder(database, ledger);
    // Every even sequence arrived before its predecessor, was held, and was applied later.
    assertThat(summary.path("held").asInt()).isEqualTo(ORDERS * OPERATIONS / 2);
    assertThat(summary.path("applied").asInt()).isEqualTo(ledger.size());
  }

  @Execution(ExecutionMode.CONCURRENT)
  @Test
  void orderIsKeptWhenTheQueueCountChanges(TestBroker broker) throws Exception {
    String name = "more-queues";
    broker.createTopic(name, 2);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name);
    LedgerDatabase database = new LedgerDatabase(DatabaseProduct.POSTGRESQL, folder);
    TestLedger ledger = TestLedger.interleaved(ORDERS, OPERATIONS, 7).withNote("pause:50");
    TestLedger begin = ledger.only(entry -> entry.sequence() <= OPERATIONS / 2);
    TestLedger end = ledger.only(entry -> entry.sequence() > OPERATIONS / 2);
    programs.replay(begin);
    // New messages now go to other queues and overtake those waiting in the old ones.
    broker.changeQueues(name, 16);
    programs.replay(end);

    applyAll(programs, database);

    assertInOrder(database, ledger);
  }

  private static JsonNode applyAll(Programs programs, LedgerDatabase database, String... more)
      throws InterruptedException {
    List<String> arguments = new ArrayList<>(List.of(more));
    // The messages of a receive call whose response is late stay invisible for this time.
    arguments.addAll(List.of("--invisible-time", "10s"));
    RunningProgram worker = programs.faultyWorker(database, arguments.toArray(String[]::new));
    ProgramResult end = programs.stopAfter(ORDERS * OPERATIONS, Fate.APPLIED, worker);
    return JsonMapper.shared().readTree(end.stdout()).get(0);
  }

  private static void assertInOrder(LedgerDatabase database, TestLedger ledger) {
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .hasSize(ORDERS)
        .allSatisfy((_, sequences) ->
            assertThat(sequences)
                .isEqualTo(LongStream.rangeClosed(1, OPERATIONS).boxed().toList()));
    assertThat(database.query("select event_id from held_message")).isEmpty();
    assertThat(database.query("select distinct state from message_group")).containsExactly("open");
  }
}
