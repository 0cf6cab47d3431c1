package dev.lanekeeper.worker.operate;

import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.ProcessingFixture.CONSUMER_GROUP;
import static dev.lanekeeper.testing.ProcessingFixture.key;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.SkipHeadAction;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;

/** Tests replacing many head messages from one corrected ledger, on every database. */
@ParameterizedClass
@EachDatabase
class HeadReplacementsTest {
  private static final Operator OPERATOR = new Operator("ada", "wrong prices");

  @TempDir Path folder = Path.of("");

  private final ProcessingFixture fixture;
  private final HeadReplacements heads;

  HeadReplacementsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    heads = new HeadReplacements(fixture.database().jdbi(), CommandHints.PLAIN);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void headsAreReplacedByTheirRecordsInTheCorrectedLedger() throws IOException {
    fixture.process(sequenced("B", 1, record("B", 1, "1.00")));
    park("A", 1);
    park("B", 2);
    park("same", 1);
    fixture.process(sequenced("A", 2, record("A", 2, "-1.00")));
    Path ledger =
        ledger(
            record("A", 1, "1.50"),
            record("A", 2, "2.50"),
            record("B", 1, "3.50"),
            "",
            record("B", 2, "4.50").replace("\"4.50\"", "4.5"),
            record("same", 1, "-1.00"),
            record("unknown", 1, "1.00"));

    List<HeadReplacements.Replacement> found = check(ledger);

    assertThat(found)
        .extracting(head -> head.line() + " " + head.head() + " " + head.change())
        .containsExactly(
            "1 /test/A#1 PayloadChange[before={\"amount\":-1}, after={\"amount\":1.5}]",
            "5 /test/B#2 PayloadChange[before={\"amount\":-1}, after={\"amount\":4.5}]");
    assertThat(fixture.query("select why from held_message where status = 'dead'")).isEmpty();

    assertThat(heads.replace(found, OPERATOR)).allMatch(SelectedGroups.Result::isDone);
    fixture.handlerSucceeds();
    assertThat(check(ledger)).isEmpty();
    fixture.redrive("B");
    assertThat(fixture.effects("B")).containsExactly("1", "2");
    assertThat(
            fixture.query(
                "select message_group || ' ' || author || ' ' || reason from operator_action where action = 'replace-head'"))
        .containsExactlyInAnyOrder("A ada wrong prices", "B ada wrong prices");
  }

  @Test
  void recordsWithoutSequenceAreNumberedPerOrder() throws IOException {
    fixture.process(sequenced("A", 1, record("A", 1, "1.00")));
    park("A", 2);
    Path ledger =
        ledger(
            record("A", 1, "1.00").replace(",\"seq\":1", ""),
            record("B", 1, "1.00").replace(",\"seq\":1", ""),
            record("A", 2, "7.00").replace(",\"seq\":2", ""));

    assertThat(check(ledger)).extracting(HeadReplacements.Replacement::line).containsExactly(3L);
  }

  @Test
  void oneInvalidRecordPreventsAllReplacements() throws IOException {
    park("A", 1);
    park("B", 1);
    fixture.process(sequenced("C", 1, record("C", 1, "1.00")));
    fixture.process(sequenced("C", 1, record("C", 1, "2.00")));
    Path ledger =
        ledger(
            record("A", 1, "1.50"),
            record("B", 1, "1,50"),
            "{\"op\":",
            record("A", 1, "1.60"),
            record("C", 1, "3.00"),
            record("D", 1, "1.00").replace("\"seq\":1", "\"seq\":1.5"));

    assertThatThrownBy(() -> check(ledger))
        .isInstanceOf(NotPossibleException.class)
        .message()
        .contains(
            ledger + ": line 2: amount \"1,50\"",
            ledger + ": line 3: the object has no end",
            ledger + ": line 4: group A of topic test has this record in line 1 too",
            ledger + ": line 5: group C of topic test is parked because two messages conflict",
            ledger + ": line 6: seq \"1.5\"");
    assertThat(fixture.query("select action from operator_action")).isEmpty();
  }

  @Test
  void moneyThatReplayRefusesIsRefused() throws IOException {
    park("A", 1);
    Path ledger = ledger(record("A", 1, "10.999"), record("B", 1, "1.00").replace("EUR", "EUX"));

    assertThatThrownBy(() -> check(ledger))
        .isInstanceOf(NotPossibleException.class)
        .message()
        .contains("line 1: amount", "10.999", "line 2: currency \"EUX\"");
  }

  @Test
  void spellingsAreNormalizedAsReplayDoes() throws IOException {
    park("A", 1);
    Path ledger =
        ledger("\uFEFF" + record("A", 1, "1.50").replace("EUR", "eur").replace("seq", "Seq"));

    assertThat(check(ledger).get(0).payload().body()).asString().contains("\"currency\":\"EUR\"");
  }

  @Test
  void ledgerInAnotherEncodingIsRefused() throws IOException {
    Path ledger =
        Files.writeString(folder.resolve("latin.jsonl"), record("Ä", 1, "1.50"), ISO_8859_1);

    assertThatThrownBy(() -> check(ledger))
        .isInstanceOf(NotPossibleException.class)
        .hasMessage(ledger + ": it is not UTF-8; save it as UTF-8");
  }

  @Test
  void headThatChangedAfterTheCheckIsLeftAlone() throws IOException {
    park("A", 1);
    List<HeadReplacements.Replacement> found = check(ledger(record("A", 1, "1.50")));
    new GroupOperations(fixture.database().jdbi())
        .execute(key("A"), new SkipHeadAction(ExpectedHead.ANY), OPERATOR);

    assertThat(heads.replace(found, OPERATOR)).noneMatch(SelectedGroups.Result::isDone);
  }

  private List<HeadReplacements.Replacement> check(Path ledger) throws IOException {
    return heads.check(CONSUMER_GROUP, "test", ledger);
  }

  private Path ledger(String... lines) throws IOException {
    return Files.write(folder.resolve("corrected.jsonl"), List.of(lines));
  }

  private static String record(String order, long sequence, String amount) {
    return "{\"op\":\"create\",\"order_id\":\""
        + order
        + "\",\"txn_id\":\"t\",\"amount\":\""
        + amount
        + "\",\"currency\":\"EUR\",\"seq\":"
        + sequence
        + "}";
  }

  /** Parks a record with a negative amount, in the form that the producer-tool sends. */
  private void park(String group, long sequence) {
    fixture.handlerDoes((_, _) -> {
      throw new RejectedMessageException("the amount is negative");
    });
    fixture.process(
        sequenced(group, sequence, record(group, sequence, "-1.00").replace("\"-1.00\"", "-1")));
    fixture.handlerSucceeds();
  }
}
