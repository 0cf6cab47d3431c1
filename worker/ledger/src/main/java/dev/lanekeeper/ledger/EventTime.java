package dev.lanekeeper.ledger;

import dev.lanekeeper.common.output.Rfc3339Text;
import java.time.DateTimeException;
import java.time.OffsetDateTime;

/**
 * Parses and formats event times in RFC 3339. Fractions are truncated to microseconds, the
 * precision of the database.
 */
public final class EventTime {
  private EventTime() {}

  /** Parses strict RFC 3339; see {@link TimeRules} for other formats. */
  static OffsetDateTime parse(String text) throws FieldException {
    if (!Rfc3339.hasValidSyntax(text)) {
      throw problem(text, "not RFC 3339; write it like 2024-02-05T09:30:00Z");
    }
    try {
      return Rfc3339.read(text);
    } catch (DateTimeException noSuchTime) {
      throw problem(text, "there is no such date or time");
    }
  }

  /** Returns the time in the canonical format that messages use. */
  public static String format(OffsetDateTime time) {
    return Rfc3339Text.of(time);
  }

  static FieldException problem(String text, String problem) {
    return new FieldException("occurred_at " + ValueQuoter.quote(text) + ": " + problem);
  }
}
