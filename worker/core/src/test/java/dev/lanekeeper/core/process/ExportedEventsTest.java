package dev.lanekeeper.core.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.ProcessingFixture;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An event is applied once if an application sends it, and the producer tool replays its export.
 */
@ParameterizedClass
@EachDatabase
class ExportedEventsTest {
  private static final List<String> IDS =
      List.of("p-1", "pay:1", "2026/2", "a@3", "b a", "x+y", "x%3Ay", "\u8ba2".repeat(80));
  private static final Outcome CONFLICT = new Outcome.Parked(Fate.CONFLICT, Reason.CONFLICT);

  @AutoClose private final ProcessingFixture fixture;

  ExportedEventsTest(DatabaseProduct product) {
    fixture = new ProcessingFixture(product, OnExhausted.PARK, FirstSequence.ONE);
    fixture.setMessagesPerTransaction(8);
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, "key"));
  }

  @ParameterizedTest
  @CsvSource({"KEEP, key", "HASH, key", "KEEP, 'tag,key'"})
  void laterMessageIsADuplicateWhicheverComesFirst(InboxBody body, String dedupKey) {
    fixture.setInboxBody(body);
    fixture.uses(ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, dedupKey));

    for (String id : IDS) {
      fixture.process(live(id + 1, 10));
      fixture.process(exported(id + 2, 10));

      assertThat(fixture.process(exported(id + 1, 10)))
          .as(id)
          .isInstanceOf(Outcome.Duplicate.class);
      assertThat(fixture.process(live(id + 2, 10))).as(id).isInstanceOf(Outcome.Duplicate.class);
    }
    assertThat(fixture.effects("A")).hasSize(2 * IDS.size());
  }

  @Test
  void batchAppliesOnlyNewEventsAndStoresTheirKeysAsSent() {
    assertThat(fixture.applyTogether(List.of(live("pay:1", 10), exported("pay:2", 10)))).isTrue();

    assertThat(fixture.applyTogether(List.of(exported("pay:1", 10), live("p-3", 10)))).isFalse();
    assertThat(fixture.applyTogether(List.of(live("pay:4", 10), exported("pay:4", 10)))).isFalse();
    assertThat(fixture.effects("A")).containsExactly("pay:1", "pay%3A2");
  }

  @Test
  void exportOfAParkedEventIsNotAppliedByTheRedrive() {
    fixture.handlerFails();
    fixture.processWithRetries(live("pay:1", 10));
    fixture.process(exported("pay:1", 10));
    fixture.handlerSucceeds();

    fixture.redrive("A");

    assertThat(fixture.effects("A")).containsExactly("pay:1");
    assertThat(fixture.query("select state from message_group")).containsExactly("open");
  }

  @Test
  void otherAmountIsAConflictWhicheverComesFirst() {
    fixture.process(live("pay:1", 10));
    fixture.process(exported("pay:2", 10));

    assertThat(fixture.process(exported("pay:1", 11))).isEqualTo(CONFLICT);
    assertThat(fixture.process(live("pay:2", 11))).isEqualTo(CONFLICT);
  }

  @ParameterizedTest
  @EnumSource
  void idsOfOneProducerThatDifferInTheirEncodingAreTwoEvents(InboxBody body) {
    fixture.setInboxBody(body);

    List.of("a:1", "a%3A1", "a%3A2", "a:2").forEach(id -> fixture.process(live(id, 10)));
    List.of("b:1", "b%3A1", "b%3A2", "b:2").forEach(id -> fixture.process(exported(id, 10)));

    assertThat(fixture.effects("A")).hasSize(8);
  }

  private static RawMessage live(String id, int amount) {
    return message(id, Map.of(), "{\"id\": \"" + id + "\", \"amount\": " + amount + "}");
  }

  /** Returns the message that every release of the producer tool sends. */
  private static RawMessage exported(String id, int amount) {
    return message(
        URLEncoder.encode(id, UTF_8),
        Map.of("CE_id", id, "CE_type", "purchase", "CE_contenttype", "application/json"),
        "{\"amount\":" + amount + ".00,\"id\":\"" + id + "\"}");
  }

  private static RawMessage message(String key, Map<String, String> properties, String body) {
    String messageId = UUID.randomUUID().toString();
    return new RawMessage(
        "test",
        "A",
        "purchase",
        key,
        properties,
        body.getBytes(UTF_8),
        messageId,
        1,
        Instant.EPOCH);
  }
}
