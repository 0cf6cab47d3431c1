package dev.lanekeeper.core.message;

import static dev.lanekeeper.testing.Messages.last;
import static dev.lanekeeper.testing.Messages.sequenced;
import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DecoderTest {

  @Test
  void attributesOfACloudEventAreRead() {
    RawMessage raw = with(last("A", 7), "CE_time", "2026-11-30T09:00:00.123456+01:00");
    Message message = decode(with(raw, "traceparent", "00-ab-cd-01"));

    assertThat(message.messageGroup()).isEqualTo("A");
    assertThat(message.dedupKey()).isEqualTo(new DedupKey("/test/A", "7"));
    assertThat(message.sequence()).hasValue(7);
    assertThat(message.lastInSequence()).isTrue();
    assertThat(message.type()).isEqualTo("test.v1");
    assertThat(message.time()).contains(OffsetDateTime.parse("2026-11-30T09:00:00.123456+01:00"));
    assertThat(message.traceParent()).contains("00-ab-cd-01");
    assertThat(message.attempt()).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({
    "CE_specversion, 0.3, CE_specversion is \"0.3\"",
    "CE_specversion, '', CE_specversion is missing",
    "CE_id, '', no CE_id",
    "CE_id, ' ', no CE_id",
    "CE_source, '', no CE_source",
    "CE_type, '', no CE_type",
    "CE_time, yesterday, CE_time is \"yesterday\"",
    "CE_time, 2026-11-30T09:00:00, CE_time is",
    "sequence, 0, sequence is \"0\"",
    "sequence, -1, sequence is \"-1\"",
    "sequence, 1.5, sequence is \"1.5\"",
    "sequence, 00, sequence is \"00\"",
    "CE_sequence, x, CE_sequence is \"x\"",
    "CE_sequence, 2, sequence is \"1\" and CE_sequence is \"2\"",
    "sequence, 9999999999999999999, sequence is",
    "lastinsequence, yes, lastinsequence is \"yes\"",
  })
  void invalidAttributeIsNamedInTheError(String property, String value, String error) {
    assertThatThrownBy(() -> decode(with(sequenced("A", 1), property, value)))
        .isInstanceOf(UndecodableMessageException.class)
        .hasMessageContaining(error);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sequence", "CE_sequence"})
  void extensionsAreReadWithAndWithoutThePrefix(String name) {
    String last = name.replace("sequence", "lastinsequence");
    RawMessage raw =
        with(with(unsequenced("A", "x"), name, "00000000000000000000042"), last, "true");

    assertThat(decode(raw).sequence()).hasValue(42);
    assertThat(decode(with(raw, "CE_traceparent", "00-ab-cd-01")).traceParent())
        .contains("00-ab-cd-01");
    assertThat(decode(raw).lastInSequence()).isTrue();
    assertThat(new Extensions(raw.properties()).isMarkedLast()).isTrue();
  }

  @Test
  void extensionGivenTwiceMustHaveEqualValues() {
    RawMessage twice = with(last("A", 7), "CE_sequence", "007");
    assertThat(decode(twice).sequence()).hasValue(7);

    assertThatThrownBy(() -> decode(with(twice, "CE_lastinsequence", "false")))
        .isInstanceOf(UndecodableMessageException.class)
        .hasMessageContaining("lastinsequence is \"true\" and CE_lastinsequence is \"false\"");
  }

  @Test
  void oversizedIdIsRefusedInsteadOfTruncated() {
    assertThatThrownBy(() -> decode(with(sequenced("A", 1), "CE_id", "\u00e9".repeat(126))))
        .isInstanceOf(UndecodableMessageException.class)
        .hasMessageContaining("id has 252 bytes; at most 250");
  }

  @Test
  void dedupKeyRuleSelectsTheId() {
    RawMessage raw = with(unsequenced("A", "x"), "order-event", "42");

    assertThat(decode(raw, "message-id").dedupKey())
        .isEqualTo(new DedupKey("test", raw.messageId()));
    assertThat(decode(raw, "property:order-event").dedupKey())
        .isEqualTo(new DedupKey("test", "42"));
    assertThat(decode(raw, "key").dedupKey()).isEqualTo(new DedupKey("test", "key-A"));
    assertThatThrownBy(() -> decode(raw, "property:no-such"))
        .isInstanceOf(UndecodableMessageException.class)
        .hasMessageContaining("--dedup-key");
  }

  @Test
  void plainMessageUsesItsTagAsType() {
    RawMessage raw = unsequenced("A", "x");
    RawMessage bare =
        new RawMessage(raw.topic(), "A", "paid", "k", Map.of(), raw.body(), "id", 1, raw.bornAt());
    assertThat(decode(bare, "key").type()).isEqualTo("paid");
  }

  private static Message decode(RawMessage raw) {
    return decode(raw, "cloudevents");
  }

  private static Message decode(RawMessage raw, String dedupKey) {
    return new Decoder("tests", ConsumerRules.DEFAULT.with(Rule.DEDUP_KEY, dedupKey).keys())
        .decode(raw)
        .orThrow()
        .message();
  }
}
