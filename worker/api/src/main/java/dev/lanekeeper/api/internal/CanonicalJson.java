package dev.lanekeeper.api.internal;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;

/**
 * Reads JSON without loss, and writes it in one canonical form: sorted members, no white space,
 * exact numbers. Thread-safe.
 *
 * <p>Numbers are never converted to double. Repeated members and trailing text are errors.
 * Fingerprints (the hashes of message bodies) depend on this form, so it must not change
 * (worker/design.md, "The message contract").
 */
public final class CanonicalJson {
  private static final JsonTrees STRICT =
      new JsonTrees(
          JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build());

  private CanonicalJson() {}

  /** Returns whether a media type, with or without parameters, stands for JSON. */
  public static boolean isJsonType(@Nullable String contentType) {
    if (contentType == null) {
      return false;
    }
    int parameters = contentType.indexOf(';');
    String mediaType =
        (parameters < 0 ? contentType : contentType.substring(0, parameters))
            .trim()
            .toLowerCase(Locale.ROOT);
    return mediaType.equals("application/json")
        || mediaType.equals("text/json")
        || mediaType.endsWith("+json");
  }

  /**
   * Reads one JSON value in UTF-8.
   *
   * @throws JacksonException if the bytes are not exactly one valid value
   */
  public static JsonNode read(byte[] json) {
    JsonNode node = STRICT.read(json);
    if (node.isMissingNode()) {
      throw new EmptyJsonException();
    }
    return node;
  }

  /**
   * Writes a value in its canonical form, in UTF-8. Numbers are plain decimals without trailing
   * zeros. Use it only for numbers with small exponents, because it writes out every zero.
   */
  public static byte[] write(JsonNode node) {
    return write(STRICT, node, CanonicalJson::plain).getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Returns the text that the fingerprint hashes. It differs from {@link #write} in two ways: it is
   * ASCII, and numbers with large exponents stay short.
   */
  public static String fingerprintForm(JsonNode node) {
    return write(JsonTrees.ASCII, node, CanonicalJson::scientific);
  }

  private static String write(JsonTrees trees, JsonNode node, NumberSpelling spelling) {
    StringBuilder out = new StringBuilder(256);
    write(out, trees, node, spelling);
    return out.toString();
  }

  private static void write(
      StringBuilder out, JsonTrees trees, JsonNode node, NumberSpelling spelling) {
    if (node.isObject()) {
      String before = "";
      out.append('{');
      for (Map.Entry<String, JsonNode> member : sorted(node.properties())) {
        write(out.append(before), trees, member.getKey());
        write(out.append(':'), trees, member.getValue(), spelling);
        before = ",";
      }
      out.append('}');
    } else if (node.isArray()) {
      String before = "";
      out.append('[');
      for (JsonNode value : node.values()) {
        write(out.append(before), trees, value, spelling);
        before = ",";
      }
      out.append(']');
    } else if (node.isNumber()) {
      out.append(spelling.of(node.decimalValue()));
    } else if (node.isString()) {
      write(out, trees, node.stringValue());
    } else {
      out.append(trees.text(node));
    }
  }

  private static void write(StringBuilder out, JsonTrees trees, String text) {
    if (isPlain(text)) {
      out.append('"').append(text).append('"');
    } else if (trees == STRICT) {
      out.append('"'); // Escapes like Jackson's generator, without the cost of creating one.
      JsonStringEncoder.getInstance().quoteAsString(text, out);
      out.append('"');
    } else {
      out.append(trees.quoted(text));
    }
  }

  /**
   * Returns whether a text needs no escapes. Most texts need none, and can be copied without
   * calling Jackson, which is faster.
   */
  private static boolean isPlain(String text) {
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character < ' ' || character > '~' || character == '"' || character == '\\') {
        return false;
      }
    }
    return true;
  }

  /** Sorts members by name, unless they are sorted already, as most are. */
  private static Set<Map.Entry<String, JsonNode>> sorted(Set<Map.Entry<String, JsonNode>> members) {
    String before = "";
    for (Map.Entry<String, JsonNode> member : members) {
      if (member.getKey().compareTo(before) < 0) {
        Map<String, JsonNode> sorted = new TreeMap<>();
        members.forEach(unsorted -> sorted.put(unsorted.getKey(), unsorted.getValue()));
        return sorted.entrySet();
      }
      before = member.getKey();
    }
    return members;
  }

  private static String plain(BigDecimal number) {
    BigDecimal stripped = number.scale() > 0 ? number.stripTrailingZeros() : number;
    return stripped.signum() == 0 ? "0" : stripped.toPlainString();
  }

  private static String scientific(BigDecimal number) {
    BigDecimal stripped = number.stripTrailingZeros();
    return stripped.signum() == 0 ? "0" : stripped.unscaledValue() + "E" + -(long) stripped.scale();
  }

  private interface NumberSpelling {
    String of(BigDecimal number);
  }

  /** Thrown if the input is empty. */
  private static final class EmptyJsonException extends JacksonException {
    EmptyJsonException() {
      super("no JSON value: the text is empty");
    }
  }
}
