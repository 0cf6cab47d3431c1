package dev.lanekeeper.ledger;

import java.util.Locale;

/** Quotes a value for an error message, escaping control characters and truncating long text. */
public final class ValueQuoter {
  private static final int MAX_LENGTH = 60;

  private ValueQuoter() {}

  public static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    text.codePoints()
        .limit(MAX_LENGTH)
        .forEach(codePoint -> {
          if (Character.isISOControl(codePoint) || isSurrogate(codePoint)) {
            quoted.append(String.format(Locale.ROOT, "\\u%04x", codePoint));
          } else {
            quoted.appendCodePoint(codePoint);
          }
        });
    return quoted
        .append(text.codePointCount(0, text.length()) > MAX_LENGTH ? "…\"" : "\"")
        .toString();
  }

  /** Returns whether a text contains an unpaired surrogate. */
  static boolean hasUnpairedSurrogate(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSurrogate(text.charAt(i))) {
        return text.codePoints().anyMatch(ValueQuoter::isSurrogate);
      }
    }
    return false;
  }

  private static boolean isSurrogate(int codePoint) {
    return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
  }
}
