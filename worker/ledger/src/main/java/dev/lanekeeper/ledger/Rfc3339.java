package dev.lanekeeper.ledger;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

/**
 * Parses RFC 3339 times. This is faster than {@code DateTimeFormatter.ISO_OFFSET_DATE_TIME}, which
 * accounted for a third of the time needed to validate a ledger file. Stateless.
 */
final class Rfc3339 {
  private static final String DATE_TIME_TEMPLATE = "0000-00-00T00:00:00";
  private static final String OFFSET_TEMPLATE = "+00:00";
  private static final int NANOS_PER_TENTH = 100_000_000;
  private static final int NANOS_PER_MICRO = 1_000;

  private Rfc3339() {}

  /**
   * Returns whether a text has the syntax of a time, without checking the ranges of its numbers.
   */
  static boolean hasValidSyntax(String text) {
    if (!matchesTemplate(text, 0, DATE_TIME_TEMPLATE)) {
      return false;
    }
    int dot = DATE_TIME_TEMPLATE.length();
    boolean fraction = text.startsWith(".", dot);
    int end = fraction ? Digits.end(text, dot + 1) : dot;
    return (!fraction || end > dot + 1)
        && ((matchesTemplate(text, end, "Z") && end + 1 == text.length())
            || (matchesTemplate(text, end, OFFSET_TEMPLATE)
                && end + OFFSET_TEMPLATE.length() == text.length()));
  }

  /**
   * Returns whether a text matches a template at an index. In the template, 0 matches any digit, +
   * matches either sign, and letters match either case.
   */
  private static boolean matchesTemplate(String text, int start, String template) {
    if (text.length() - start < template.length()) {
      return false;
    }
    for (int i = 0; i < template.length(); i++) {
      char wanted = template.charAt(i);
      char found = text.charAt(start + i);
      boolean fits =
          switch (wanted) {
            case '0' -> Digits.isDigit(found);
            case '+' -> found == '+' || found == '-';
            case 'T', 'Z' -> (found & ~0x20) == wanted;
            default -> found == wanted;
          };
      if (!fits) {
        return false;
      }
    }
    return true;
  }

  /**
   * Parses a text that {@link #hasValidSyntax} accepts, truncated to microseconds.
   *
   * @throws DateTimeException if the date, time or offset does not exist
   */
  static OffsetDateTime read(String text) {
    return OffsetDateTime.of(
        number(text, 0, 4),
        number(text, 5, 7),
        number(text, 8, 10),
        number(text, 11, 13),
        number(text, 14, 16),
        number(text, 17, 19),
        nanos(text),
        offset(text));
  }

  private static int nanos(String text) {
    int nanos = 0;
    int dot = DATE_TIME_TEMPLATE.length();
    if (text.charAt(dot) == '.') {
      int unit = NANOS_PER_TENTH;
      for (int i = dot + 1; unit >= NANOS_PER_MICRO && Digits.isDigit(text.charAt(i)); i++) {
        nanos += unit * (text.charAt(i) - '0');
        unit /= 10;
      }
    }
    return nanos;
  }

  private static ZoneOffset offset(String text) {
    int end = text.length();
    if (!Digits.isDigit(text.charAt(end - 1))) {
      return ZoneOffset.UTC;
    }
    int sign = text.charAt(end - OFFSET_TEMPLATE.length()) == '-' ? -1 : 1;
    return ZoneOffset.ofHoursMinutes(
        sign * number(text, end - 5, end - 3), sign * number(text, end - 2, end));
  }

  private static int number(String text, int start, int end) {
    return Integer.parseInt(text, start, end, 10);
  }
}
