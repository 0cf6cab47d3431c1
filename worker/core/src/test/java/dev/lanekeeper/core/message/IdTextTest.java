package dev.lanekeeper.core.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.output.OutputFormat;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Properties of the ids that commands print and read, on seeded random values. */
class IdTextTest {
  private static final int ROUNDS = 3_000;
  private static final List<String> PIECES =
      List.of("a", "7", "/", "%", "$1", "\\", "é", "订", "😀");

  private final RandomTexts texts = new RandomTexts();

  @Test
  void printedKeyFindsItsMessage() {
    for (int i = 0; i < ROUNDS; i++) {
      String id = texts.of(PIECES, 5) + texts.oneOf(List.of("", "#2"));
      DedupKey key =
          new DedupKey("/" + encoded(texts.of(PIECES, 5)), i % 2 == 0 ? id : encoded(id));

      for (OutputFormat format : OutputFormat.values()) {
        assertThat(IdText.dedupKeys(IdText.of(key, format))).contains(key);
      }
    }
  }

  @Test
  void readableTextMeansTheSameAndHasNoInvisibleCharacter() {
    List<String> escapes =
        List.of("a", "%2F", "%0A", "%C3%A9", "%E8%AE%A2", "%E2%80%AE", "%C2%9B", "%C3", "%FF");
    for (int i = 0; i < ROUNDS; i++) {
      String text = texts.of(escapes, 5);

      String readable = IdText.readable(text);

      assertThat(readable).doesNotContainPattern("[\\p{Cc}\\p{Cf}/\\uFFFD]");
      assertThat(decoded(readable)).isEqualTo(decoded(text));
    }
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private static String decoded(String text) {
    return URLDecoder.decode(text, StandardCharsets.UTF_8);
  }
}
