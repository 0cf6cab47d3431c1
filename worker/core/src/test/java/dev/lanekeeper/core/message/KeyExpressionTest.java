package dev.lanekeeper.core.message;

import static dev.lanekeeper.testing.Messages.unsequenced;
import static dev.lanekeeper.testing.Messages.with;
import static dev.lanekeeper.testing.RecordedStream.plain;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.core.config.CoreSettings;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Properties of keys, on seeded random values. */
class KeyExpressionTest {
  private static final int ROUNDS = 3_000;
  private static final List<String> FIELDS =
      List.of("key", "tag", "property:id", "property:订单", "json:/a", "json:/a/0/b~1c");

  private final RandomTexts texts = new RandomTexts();

  @Test
  void expressionIsReadBackFromItsValue() {
    for (int i = 0; i < ROUNDS; i++) {
      List<String> fields = Stream.generate(() -> texts.oneOf(FIELDS)).limit(1 + i % 4).toList();

      KeyExpression parsed = parse(String.join(texts.oneOf(List.of(",", ", ")), fields));

      assertThat(parsed.value()).isEqualTo(String.join(",", fields));
      assertThat(parsed.size()).isEqualTo(parse(parsed.value()).size()).isEqualTo(fields.size());
    }
  }

  /** Two events with the same key would count as one. */
  @Test
  void differentValuesNeverGiveTheSameKey() {
    assertKeysAreDistinctAndStorable("");
  }

  @Test
  void abbreviatedKeysStayDistinctAndFitTheirColumn() {
    assertKeysAreDistinctAndStorable("x" + "😀订".repeat(34));
    assertKeysAreDistinctAndStorable("x".repeat(300));
  }

  @Test
  void orderOfRocketMqKeysDoesNotChangeTheKey() {
    for (int i = 0; i < ROUNDS; i++) {
      List<String> keys =
          new ArrayList<>(
              Stream.generate(() -> texts.of(List.of("a", "B", "1", "单"), 3)).limit(4).toList());
      String key = parse("key").key(plain(String.join(" ", keys), "{}"));

      Collections.shuffle(keys, texts.random());

      assertThat(parse("key").key(plain(String.join(" ", keys), "{}"))).isEqualTo(key);
    }
  }

  private void assertKeysAreDistinctAndStorable(String prefix) {
    KeyExpression expression = parse("property:a,property:b");
    List<String> pieces = List.of("a", "/", "%", "%2F", "%25", "2F");
    Map<String, List<String>> valuesOfKeys = new HashMap<>();
    for (int i = 0; i < ROUNDS; i++) {
      List<String> values = List.of(prefix + texts.of(pieces, 2), texts.of(pieces, 2));
      RawMessage raw = with(with(unsequenced("A", "1"), "a", values.get(0)), "b", values.get(1));

      String key = expression.key(raw, KeyLimit.ID);

      assertThat(valuesOfKeys.computeIfAbsent(key, _ -> values)).as(key).isEqualTo(values);
      assertThat(key.getBytes(UTF_8)).hasSizeLessThanOrEqualTo(250).asString(UTF_8).isEqualTo(key);
    }
  }

  private static KeyExpression parse(String text) {
    return KeyExpression.parse(CoreSettings.DEDUP_KEY, text);
  }
}
