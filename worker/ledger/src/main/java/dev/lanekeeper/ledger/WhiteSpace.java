package dev.lanekeeper.ledger;

/** Handles white space, including the no-break spaces and byte order marks of spreadsheets. */
public final class WhiteSpace {
  private WhiteSpace() {}

  /** Returns a text without leading and trailing white space. */
  public static String strip(String text) {
    int start = 0;
    int end = text.length();
    while (start < end && isSpace(text.charAt(start))) {
      start++;
    }
    while (start < end && isSpace(text.charAt(end - 1))) {
      end--;
    }
    return text.substring(start, end);
  }

  public static boolean isBlank(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!isSpace(text.charAt(i))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether a text begins or ends with white space. */
  static boolean surrounds(String text) {
    return !text.isEmpty() && (isSpace(text.charAt(0)) || isSpace(text.charAt(text.length() - 1)));
  }

  private static boolean isSpace(char character) {
    return character <= ' '
        ? Character.isWhitespace(character)
        : character >= 0x80
            && (Character.isWhitespace(character)
                || Character.isSpaceChar(character)
                || character == '\ufeff');
  }
}
