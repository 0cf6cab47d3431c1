package dev.lanekeeper.ledger;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses sequence numbers, which are whole numbers from 1. Allows leading zeros. */
final class SequenceNumber {
  private static final int MAX_DIGITS = 18;

  /**
   * Matches a whole number with a fraction of zeros, such as {@code 1.0}. A fraction of exactly
   * three zeros does not match, because {@code 1.000} may mean one thousand.
   */
  private static final Pattern ZERO_FRACTION = Pattern.compile("(\\d+)[.,](?!000$)0+");

  private SequenceNumber() {}

  /** Returns {@code 1} for {@code 1.0}, and any other text unchanged. */
  static String removeZeroFraction(String text) {
    if (Digits.isWhole(text)) {
      return text;
    }
    Matcher number = ZERO_FRACTION.matcher(text);
    return number.matches() ? number.group(1) : text;
  }

  static long parse(String field, String text) throws FieldException {
    int zeros = 0;
    while (text.startsWith("0", zeros)) {
      zeros++;
    }
    int digits = text.length() - zeros;
    if (Digits.end(text, zeros) != text.length() || digits == 0 || digits > MAX_DIGITS) {
      throw new FieldException(
          field
              + " "
              + ValueQuoter.quote(text)
              + ": not a whole number from 1; write 1, 2, 3 and so on");
    }
    return Long.parseLong(text);
  }
}
