package dev.lanekeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.LedgerDatabase;
import dev.lanekeeper.testing.ProgramResult;
import dev.lanekeeper.testing.Programs;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestLedger;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Replays a ledger with the producer tool, and applies it with a worker. */
public final class MainJob {
  private MainJob() {}

  /** Sends and applies a ledger twice, beginning with an empty database. */
  public static void applyTwice(
      Path folder,
      String mode,
      DatabaseProduct product,
      Map<String, String> variables,
      TestBroker broker)
      throws InterruptedException {
    String name = ("main-" + mode + "-" + product).toLowerCase(Locale.ROOT);
    broker.createTopic(name, 8);
    broker.createGroup(name, true);
    Programs programs = new Programs(folder, broker, name, name).with(variables);
    LedgerDatabase database = LedgerDatabase.empty(product, folder);
    TestLedger ledger = TestLedger.interleaved(20, 12, 1).withSuffix("-caf\u00e9-\u4e2d");

    programs.replay(ledger);
    JsonNode first =
        summary(
            programs.stopAfter(
                ledger.size(), Fate.APPLIED, programs.workerProcess(database, "--mode", mode)));
    assertThat(first.path("applied").asInt()).isEqualTo(ledger.size());
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.commits())
        .hasSize(20)
        .allSatisfy((_, sequences) ->
            assertThat(sequences).isEqualTo(LongStream.rangeClosed(1, 12).boxed().toList()));

    programs.replay(ledger);
    JsonNode second =
        summary(
            programs.stopAfter(
                ledger.size(), Fate.DUPLICATE, programs.workerProcess(database, "--mode", mode)));
    assertThat(second.path("applied").asInt()).isZero();
    assertThat(second.path("duplicate").asInt()).isEqualTo(ledger.size());
    assertThat(database.balances()).isEqualTo(ledger.balances());
    assertThat(database.applied()).isEqualTo(ledger.size());
  }

  /** Returns the figures that a worker prints when it stops. */
  public static JsonNode summary(ProgramResult result) {
    return JsonMapper.shared().readTree(result.stdout()).get(0);
  }
}
