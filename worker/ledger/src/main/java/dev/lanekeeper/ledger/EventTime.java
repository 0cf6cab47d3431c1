package dev.lanekeeper.ledger;

import static java.time.format.DateTimeFormatter.ISO_OFFSET_DATE_TIME;

import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses and formats event times in RFC 3339. Fractions are truncated to microseconds, the
 * precision of the database.
 */
public final class EventTime {
  /** Captures the six numbers, the fraction up to microseconds, and an offset other than Z. */
  private static final Pattern RFC_3339 =
      Pattern.compile(
          "(\\d{4})-(\\d\\d)-(\\d\\d)[Tt](\\d\\d):(\\d\\d):(\\d\\d)"
              + "(?:\\.(\\d{1,6}+)\\d*+)?(?:[Zz]|([+-]\\d\\d:\\d\\d))");

  private EventTime() {}

  /** Parses strict RFC 3339; see {@link TimeRules} for other formats. */
  static OffsetDateTime parse(String text) throws FieldException {
    Matcher time = RFC_3339.matcher(text);
    if (!time.matches()) {
      throw problem(text, "not RFC 3339; write it like 2024-02-05T09:30:00Z");
    }
    try {
      // OffsetDateTime.parse would read the text again, which slows the check of a large file.
      String fraction = time.group(7);
      String offset = time.group(8);
      return OffsetDateTime.of(
          number(text, time, 1),
          number(text, time, 2),
          number(text, time, 3),
          number(text, time, 4),
          number(text, time, 5),
          number(text, time, 6),
          fraction == null ? 0 : Integer.parseInt(fraction + "0".repeat(9 - fraction.length())),
          offset == null ? ZoneOffset.UTC : ZoneOffset.of(offset));
    } catch (DateTimeException _) {
      throw problem(text, "there is no such date or time");
    }
  }

  private static int number(String text, Matcher time, int group) {
    return Integer.parseInt(text, time.start(group), time.end(group), 10);
  }

  /** Returns the time in the canonical format that messages use. */
  public static String format(OffsetDateTime time) {
    return ISO_OFFSET_DATE_TIME.format(time);
  }

  static FieldException problem(String text, String problem) {
    return new FieldException("occurred_at " + ValueQuoter.quote(text) + ": " + problem);
  }
}
