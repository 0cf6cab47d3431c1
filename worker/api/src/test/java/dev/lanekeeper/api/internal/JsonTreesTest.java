package dev.lanekeeper.api.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Stored bodies and fingerprints were made with a mapper, so the results must be the same. */
class JsonTreesTest {
  private static final JsonMapper MAPPER =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .build();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"b\": [true, false, null, {}, []], \"a\": {\"\": \"\"}}",
        "[0, -0, -0.0, 1.50, 1e400, 1E-7, 2147483648, 9223372036854775808]",
        "{\"\\u00e9\\n\": \"\\ud83d\\ude00 \\ud83d \\u0000 \\u007f / \\\"\"}",
        "null"
      })
  void resultsAreThoseOfAMapper(String json) {
    JsonNode expected = MAPPER.readTree(json);

    assertThat(JsonTrees.STANDARD.read(json)).isEqualTo(expected);
    JsonNode value = JsonTrees.STANDARD.read(json.getBytes(UTF_8));
    assertThat(JsonTrees.STANDARD.text(value)).isEqualTo(MAPPER.writeValueAsString(expected));
    assertThat(JsonTrees.STANDARD.bytes(value)).isEqualTo(MAPPER.writeValueAsBytes(expected));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{} {}", "[1", "[1,", "{\"a\":", "{\"a\":1", "{\"a\"}", "]"})
  void invalidTextIsRefused(String json) {
    assertThatThrownBy(() -> JsonTrees.STANDARD.read(json)).isInstanceOf(JacksonException.class);
  }

  @Test
  void deepNestingIsRefusedBeforeTheStackOverflows() {
    assertThatThrownBy(() -> JsonTrees.STANDARD.read("[".repeat(100_000)))
        .isInstanceOf(JacksonException.class);
  }
}
