package dev.lanekeeper.common.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.regex.Pattern;

/** Quotes text so that a shell reads it as one literal word. Stateless. */
public final class ShellWord {
  private static final Pattern NEEDS_NO_QUOTES =
      Pattern.compile("[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+:,./=-]*");
  private static final Pattern CONTROL_CHARACTER = Pattern.compile("\\p{Cntrl}");

  private static final char DELETE = 0x7f;

  private ShellWord() {}

  /** Returns the text as one word of a POSIX shell. */
  public static String of(String text) {
    if (NEEDS_NO_QUOTES.matcher(text).matches()) {
      return text;
    }
    return CONTROL_CHARACTER.matcher(text).find()
        ? withEscapes(text)
        : "'" + text.replace("'", "'\\''") + "'";
  }

  /** Escapes control characters, which a terminal would interpret or which would break the line. */
  private static String withEscapes(String text) {
    StringBuilder word = new StringBuilder("$'");
    for (byte each : text.getBytes(UTF_8)) {
      if (each >= ' ' && each < DELETE && each != '\'' && each != '\\') {
        word.append((char) each);
      } else {
        int bits = each & 0xff;
        word.append('\\').append(bits >> 6).append(bits >> 3 & 7).append(bits & 7);
      }
    }
    return word.append('\'').toString();
  }
}
