package dev.lanekeeper.core.message;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats message bodies. They are untrusted, so terminal control characters are escaped. */
public final class BodyText {
  private static final int MAX_LENGTH = 2000;
  private static final int SHOWN_BYTES = 32;
  private static final Pattern TERMINAL_CONTROL = Pattern.compile("(?!\\r?\\n|\\t)\\p{Cc}");

  private BodyText() {}

  /** Decodes a body as UTF-8. Returns empty if the body is not valid UTF-8. */
  public static Optional<String> decode(byte[] body) {
    try {
      return Optional.of(
          StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString());
    } catch (CharacterCodingException binary) {
      return Optional.empty();
    }
  }

  /** Formats a body as one line, with a note if it is truncated or binary. */
  public static String line(byte[] body) {
    return line(body, MAX_LENGTH);
  }

  /** Formats a body as one line, truncated to the given number of characters. */
  public static String line(byte[] body, int limit) {
    return decode(body).map(text -> line(text, body.length, limit)).orElseGet(() -> binary(body));
  }

  private static String line(String text, int bytes, int limit) {
    if (text.codePointCount(0, text.length()) <= limit) {
      return escape(text);
    }
    String beginning = text.substring(0, text.offsetByCodePoints(0, limit));
    return escape(beginning) + String.format(Locale.ROOT, "… (cut, %d bytes in all)", bytes);
  }

  private static String binary(byte[] body) {
    int shown = Math.min(body.length, SHOWN_BYTES);
    return String.format(
        Locale.ROOT,
        "%d bytes, not text: %s%s",
        body.length,
        HexFormat.of().formatHex(body, 0, shown),
        shown < body.length ? "…" : "");
  }

  /** Escapes control characters, and invisible ones such as Unicode bidirectional overrides. */
  public static String escape(String text) {
    StringBuilder escaped = new StringBuilder(text.length());
    text.codePoints()
        .forEach(character -> {
          switch (character) {
            case '\n' -> escaped.append("\\n");
            case '\r' -> escaped.append("\\r");
            case '\t' -> escaped.append("\\t");
            default -> {
              if (isInvisible(character)) {
                escaped.append(String.format(Locale.ROOT, "\\u%04x", character));
              } else {
                escaped.appendCodePoint(character);
              }
            }
          }
        });
    return escaped.toString();
  }

  /** Escapes the characters that control a terminal, but keeps line breaks and tabs. */
  public static String escapeControls(String text) {
    return TERMINAL_CONTROL
        .matcher(text)
        .replaceAll(control -> Matcher.quoteReplacement(escape(control.group())));
  }

  private static boolean isInvisible(int character) {
    int type = Character.getType(character);
    return type == Character.CONTROL
        || type == Character.FORMAT
        || type == Character.LINE_SEPARATOR
        || type == Character.PARAGRAPH_SEPARATOR;
  }
}
