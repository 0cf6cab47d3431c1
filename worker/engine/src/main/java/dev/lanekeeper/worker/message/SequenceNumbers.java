package dev.lanekeeper.worker.message;

import java.util.List;
import java.util.regex.Pattern;

/** Converts the values of a message to its sequence number. */
final class SequenceNumbers {
  static final int MAX_PARTS = 3;

  /** Allows leading zeros, which the CloudEvents sequence extension recommends. */
  private static final Pattern DECIMAL = Pattern.compile("0*[0-9]{1,19}");

  /** Matches the name of a log file up to its number, as in {@code mysql-bin.000003}. */
  private static final Pattern FILE_NAME = Pattern.compile("^[A-Za-z].*\\.");

  // The widths fit a binlog position: file, offset and row. Stored numbers depend on them.
  private static final int[] BITS_OF_TWO_PARTS = {30, 32};
  private static final int[] BITS_OF_THREE_PARTS = {18, 32, 12};

  private SequenceNumbers() {}

  /**
   * Parses one number.
   *
   * @param origin the property or rule that the text came from, for the error message
   * @throws UndecodableMessageException if the text is not a decimal integer that is at least
   *     {@code min} and less than {@link Long#MAX_VALUE}
   */
  static long parse(Object origin, String text, int min) {
    long number = DECIMAL.matcher(text).matches() ? Long.parseUnsignedLong(text) : -1;
    // Long.MAX_VALUE is rejected, because last_sequence + 1 would overflow in SQL.
    if (number < min || number == Long.MAX_VALUE) {
      throw new UndecodableMessageException(
          origin
              + " is "
              + ErrorText.quoted(text)
              + ": a decimal integer from "
              + min
              + " is expected"
              + (number == 0 ? ". If sequences start at 0, use --first-sequence 0" : ""));
    }
    return number;
  }

  /**
   * Reads the number that a rule names. Several parts are packed into one number that sorts like
   * the parts from left to right.
   *
   * @throws UndecodableMessageException if a part is missing, not a number or too large
   */
  static long read(KeyExpression rule, RawMessage raw, int min) {
    List<String> parts = rule.values(raw);
    if (parts.size() == 1) {
      return parse(rule, parts.get(0), min);
    }
    int[] bits = parts.size() == 2 ? BITS_OF_TWO_PARTS : BITS_OF_THREE_PARTS;
    long packed = 0;
    for (int i = 0; i < bits.length; i++) {
      long part = parse(rule, FILE_NAME.matcher(parts.get(i)).replaceFirst(""), 0);
      long limit = 1L << bits[i];
      if (part >= limit) {
        throw new UndecodableMessageException(
            "field " + (i + 1) + " of " + rule + " is " + part + ": it must be less than " + limit);
      }
      packed = packed * limit + part;
    }
    return packed;
  }
}
