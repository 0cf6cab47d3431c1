package dev.lanekeeper.worker.console;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import com.github.difflib.patch.Patch;
import dev.lanekeeper.core.message.BodyText;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A payload formatted for display. Immutable.
 *
 * @param text indented JSON, plain text, or hexadecimal digits
 * @param isComplete false if the text is truncated
 */
public record PayloadText(Format format, String text, boolean isComplete) {
  private static final int MAX_CHARACTERS = 100_000;
  private static final int MAX_BYTES_IN_HEX = 2_000;
  private static final int CONTEXT_LINES = 3;
  private static final int DIFF_HEADER_LINES = 3;

  /**
   * A JSON mapper that keeps every digit of numbers. JSON with duplicate keys or trailing text
   * fails to parse, and is shown as plain text.
   */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
          .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build();

  /** The detected format of a payload. */
  public enum Format {
    JSON,
    TEXT,
    BYTES
  }

  /** Returns whether the text is complete and can be edited in a form. */
  public boolean isEditable() {
    return isComplete && format != Format.BYTES;
  }

  /** Returns a unified diff from the given payload to this one, without names or line numbers. */
  public List<String> differenceFrom(PayloadText original) {
    List<String> before = original.text.lines().toList();
    Patch<String> patch = DiffUtils.diff(before, text.lines().toList());
    return UnifiedDiffUtils.generateUnifiedDiff("", "", before, patch, CONTEXT_LINES).stream()
        .skip(DIFF_HEADER_LINES)
        .map(line -> line.startsWith("@@") ? " ..." : line)
        .toList();
  }

  static PayloadText of(byte[] body) {
    Optional<String> decoded = BodyText.decode(body);
    if (decoded.isEmpty()) {
      int shown = Math.min(body.length, MAX_BYTES_IN_HEX);
      return new PayloadText(
          Format.BYTES, HexFormat.ofDelimiter(" ").formatHex(body, 0, shown), shown == body.length);
    }
    String text = decoded.get();
    if (text.length() > MAX_CHARACTERS) {
      return new PayloadText(Format.TEXT, text.substring(0, MAX_CHARACTERS), false);
    }
    try {
      return new PayloadText(Format.JSON, JSON.readTree(text).toPrettyString(), true);
    } catch (JacksonException noJson) {
      return new PayloadText(Format.TEXT, text, true);
    }
  }
}
