package dev.lanekeeper.worker.handler.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.Messages;
import dev.lanekeeper.testing.ProcessingFixture;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reproduces publicly reported failures with the ledger handler. */
@ParameterizedClass
@EachDatabase
class LedgerEdgeCasesTest {
  private final ProcessingFixture fixture;

  LedgerEdgeCasesTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.handlerDoes(new LedgerHandler());
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void equivalentJsonIsADuplicateAndDifferentContentIsAConflict() {
    List<RawMessage> lines = messages("duplicates-and-conflicts.jsonl");

    assertThat(lines.stream().limit(4).map(fixture::processWithRetries))
        .containsExactly(
            new Outcome.Applied(false),
            new Outcome.Applied(false),
            new Outcome.Duplicate(Optional.empty()),
            new Outcome.Duplicate(Optional.empty()));
    assertThat(fixture.processWithRetries(lines.get(4)))
        .isEqualTo(new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT));
    assertThat(fixture.processWithRetries(lines.get(5)))
        .isEqualTo(new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT));
    assertThat(balance("H-1")).isEqualTo("11");
  }

  /** Uses only ids that the producer accepts. */
  @Test
  void idsThatDifferByCaseOrSpaceShareNoOrder() {
    Map<String, String> amounts = Map.of("ord-Ab1", "1", "ord-aB1", "2", "ord-Ab1 ", "4");
    amounts.forEach((id, amount) ->
        assertThat(
                fixture.processWithRetries(
                    message(
                        "{\"op\":\"create\",\"order_id\":\"%s\",\"txn_id\":\"t1\",\"seq\":1,\"amount\":%s,\"currency\":\"EUR\"}"
                            .formatted(id, amount))))
            .isEqualTo(new Outcome.Applied(false)));

    assertThat(fixture.query("select order_id from ledger_order"))
        .containsExactlyInAnyOrderElementsOf(amounts.keySet());
    amounts.forEach((id, amount) -> assertThat(balance(id)).isEqualTo(amount));
  }

  @Test
  void eachViolationHasItsOwnOutcome() {
    for (RawMessage line : messages("order-lifecycle-violations.jsonl")) {
      Outcome outcome = fixture.processWithRetries(line);
      if (outcome instanceof Outcome.Settled settled && settled.moreMayFollow()) {
        fixture.drain(line.messageGroup());
      }
    }

    // Modify before create waits, and then finds no transaction to modify.
    assertThat(state("C-17a")).isEqualTo("parked rejected");
    assertThat(state("C-17b")).isEqualTo("open ");
    assertThat(balance("C-17b")).isEqualTo("30");
    // A message after the last one is refused and does not reopen the group.
    assertThat(state("C-17c")).isEqualTo("ended ");
    assertThat(balance("C-17c")).isEqualTo("0");
    assertThat(heldReasons("C-17c")).containsExactly("dead ended");
    assertThat(state("C-17d")).isEqualTo("parked rejected");
    // A second create is a conflict, and the rest of its order waits behind it.
    assertThat(state("C-17e")).isEqualTo("parked conflict");
    assertThat(heldReasons("C-17e"))
        .containsExactly("held conflict", "held behind", "held behind", "held behind");
    assertThat(balance("C-17e")).isEqualTo("10");
    // A sequence must be a positive integer. Messages without one are applied in arrival order.
    assertThat(state("C-17f")).isEqualTo("parked rejected");
    assertThat(state("C-17g")).isEqualTo("open ");
    assertThat(state("C-17h")).isEqualTo("parked rejected");
    assertThat(state("C-17i")).isEqualTo("open ");
  }

  private String balance(String order) {
    String balance =
        fixture.query("select balance from ledger_order where order_id = '" + order + "'").get(0);
    return new BigDecimal(balance).stripTrailingZeros().toPlainString();
  }

  private String state(String group) {
    return fixture
        .query(
            "select state || ' ' || coalesce(reason, '') from message_group where name = '"
                + group
                + "'")
        .get(0);
  }

  private List<String> heldReasons(String group) {
    return fixture.query(
        "select status || ' ' || why from held_message where message_group = '"
            + group
            + "' order by sequence");
  }

  private static List<RawMessage> messages(String file) {
    try {
      return Files.readAllLines(Path.of("src/test/resources/cases", file)).stream()
          .map(LedgerEdgeCasesTest::message)
          .toList();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static RawMessage message(String line) {
    JsonNode record = JsonMapper.shared().readTree(line);
    JsonNode sequence = record.path("seq");
    RawMessage message = Messages.sequenced(record.path("order_id").asString(), 1, line);
    String number = sequence.isNull() ? "" : sequence.asString();
    RawMessage numbered = Messages.with(message, "sequence", number);
    RawMessage named = Messages.with(numbered, "CE_id", number.isEmpty() ? "none" : number);
    return record.path("last").asBoolean(false)
        ? Messages.with(named, "lastinsequence", "true")
        : named;
  }
}
