package dev.lanekeeper.ledger;

/**
 * Recognizes plain numbers without regular expressions, for speed: these checks run for every
 * record.
 */
final class Digits {
  private Digits() {}

  /** Returns whether a text matches {@code 0|[1-9]\d*}. */
  static boolean isWhole(String text) {
    return wholeEnd(text, 0) == text.length();
  }

  /** Returns whether a text matches {@code -?(0|[1-9]\d*)(\.\d+)?}. */
  static boolean isDecimal(String text) {
    int dot = wholeEnd(text, text.startsWith("-") ? 1 : 0);
    if (dot < 0 || dot == text.length()) {
      return dot > 0;
    }
    int end = end(text, dot + 1);
    return text.charAt(dot) == '.' && end > dot + 1 && end == text.length();
  }

  /** Returns the index after the whole number at {@code start}, or -1 if there is none. */
  private static int wholeEnd(String text, int start) {
    int end = end(text, start);
    boolean leadingZero = end - start > 1 && text.charAt(start) == '0';
    return end == start || leadingZero ? -1 : end;
  }

  /** Returns the index of the first character from {@code start} that is not an ASCII digit. */
  static int end(String text, int start) {
    int end = start;
    while (end < text.length() && isDigit(text.charAt(end))) {
      end++;
    }
    return end;
  }

  private static boolean isDigit(char character) {
    return character >= '0' && character <= '9';
  }
}
