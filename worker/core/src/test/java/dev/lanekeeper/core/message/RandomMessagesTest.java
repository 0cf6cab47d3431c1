package dev.lanekeeper.core.message;

import static dev.lanekeeper.testing.RecordedStream.rules;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** Properties of the {@link Decoder}, on seeded messages of which many are slightly wrong. */
@ParameterizedClass
@ValueSource(
    strings = {
      "",
      "--dedup-key key",
      "--dedup-key key,tag --group-key property:CE_subject",
      "--dedup-key json:/id --group-key json:/subject --sequence-key json:/sequence --type-key json:/type"
    })
class RandomMessagesTest {
  private static final int MESSAGES = 1_000;
  private static final Map<String, String> VALID =
      Map.of(
          "specversion", "1.0",
          "source", "/shop",
          "id", "e-1",
          "type", "paid",
          "subject", "A",
          "sequence", "7",
          "time", "2026-03-08T09:30:15Z",
          "lastinsequence", "false");
  private static final List<String> ODD_TEXTS =
      List.of("", " ", "0", "-1", "true", "a b", "\0", "\ud800", "订单", "x".repeat(1_100));
  private static final List<String> ODD_JSON =
      List.of("null", "[]", "{}", "1.50", "1e999999999", "1e9999999999", "true", "\"\\ud800\"", "");

  private final RandomTexts texts = new RandomTexts();
  private final Decoder decoder;
  private final List<RawMessage> messages;

  RandomMessagesTest(String options) {
    decoder = new Decoder("tests", rules(options).keys());
    messages = Stream.generate(this::message).limit(MESSAGES).map(decoder::grouped).toList();
  }

  /** An exception, or a key that the database refuses, would block the message's queue. */
  @Test
  void everyMessageGetsAStorableKeyOrAReason() {
    List<DecodedMessage> all = messages.stream().map(decoder::decode).toList();

    for (DecodedMessage decoded : all) {
      DedupKey key = decoded.message().dedupKey();
      assertStorable(key.source(), 1000);
      assertStorable(key.id(), 250);
      assertStorable(decoded.message().messageGroup(), 250);
      assertThat(decoded.problem().isPresent()).isEqualTo(key.id().equals("message-id"));
    }
    assertThat(all.stream().filter(decoded -> decoded.problem().isPresent()).count())
        .isBetween(MESSAGES / 20L, MESSAGES * 3L / 4);
  }

  /** Otherwise a held message would conflict with its own redelivery. */
  @Test
  void storedMessageIsDecodedAsItWasOnArrival() {
    for (RawMessage raw : messages) {
      DecodedMessage arrived = decoder.decode(raw);

      DecodedMessage stored = decoder.decode(raw.withBody(raw.body()), arrived.keys());

      assertThat(stored.keys()).isEqualTo(arrived.keys());
      assertThat(stored.fingerprint()).isEqualTo(arrived.fingerprint());
      assertThat(stored.message().body()).isEqualTo(arrived.message().body());
    }
  }

  private static void assertStorable(String key, int maxBytes) {
    assertThat(key.getBytes(UTF_8))
        .hasSizeBetween(1, maxBytes)
        .doesNotContain(0)
        .asString(UTF_8)
        .isEqualTo(key);
  }

  /** Returns a CloudEvent in binary or structured mode. */
  private RawMessage message() {
    Map<String, String> properties = new HashMap<>();
    List<String> names = VALID.keySet().stream().sorted().toList();
    if (texts.random().nextBoolean()) {
      names.forEach(name -> properties.put("CE_" + name, mostly(VALID.getOrDefault(name, ""))));
    }
    String body =
        Stream.concat(names.stream(), Stream.of(texts.oneOf(List.of("data", "data_base64"))))
            .filter(_ -> !isOdd())
            .map(name -> "\"" + name + "\":" + jsonValue(name))
            .collect(Collectors.joining(",", "{", isOdd() ? "" : "}"));
    return new RawMessage(
        "test",
        texts.oneOf(List.of("A", "", QueueGroup.name("broker-a", 0))),
        mostly("paid"),
        mostly("k-1"),
        properties,
        body.getBytes(UTF_8),
        "message-id",
        1,
        Instant.EPOCH);
  }

  private String jsonValue(String name) {
    return isOdd()
        ? texts.oneOf(ODD_JSON)
        : JsonMapper.shared().writeValueAsString(mostly(VALID.getOrDefault(name, "e30=")));
  }

  private String mostly(String valid) {
    return isOdd() ? texts.oneOf(ODD_TEXTS) : valid;
  }

  private boolean isOdd() {
    return texts.random().nextInt(15) == 0;
  }
}
