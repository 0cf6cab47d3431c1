package dev.lanekeeper.core.message;

import dev.lanekeeper.core.config.StoredAdvice;
import java.util.List;
import java.util.regex.Pattern;

/** Parses a message's sequence number from one or more of its fields. */
final class SequenceNumbers {
  static final int MAX_PARTS = 3;

  /** Allows leading zeros, which the CloudEvents sequence extension recommends. */
  private static final Pattern DECIMAL = Pattern.compile("0*[0-9]{1,19}");

  /** Matches the name of a binlog file up to its number, as in {@code mysql-bin.000003}. */
  private static final Pattern FILE_NAME = Pattern.compile("^[A-Za-z].*\\.");

  // The bits per field when several fields are packed into one number. They fit a binlog position:
  // file, offset and row. Stored sequence numbers depend on these widths.
  private static final int[] BITS_OF_TWO_PARTS = {30, 32};
  private static final int[] BITS_OF_THREE_PARTS = {18, 32, 12};

  private SequenceNumbers() {}

  /**
   * Parses one number.
   *
   * @param origin the property or configured expression that the text came from, for the error
   *     message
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
              + (number == 0 ? StoredAdvice.FIRST_SEQUENCE.toString() : ""));
    }
    return number;
  }

  /**
   * Reads the sequence number from the message fields that {@code rule} selects. Several fields are
   * packed into one number, with the first field in the most significant bits.
   *
   * @throws UndecodableMessageException if a field is missing, not a number or too large
   */
  static long read(KeyExpression rule, RawMessage raw, int min) {
    List<String> parts = rule.values(raw);
    if (parts.size() == 1) {
      return parse(rule, parts.getFirst(), min);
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
