package dev.lanekeeper.common.output;

import java.time.OffsetDateTime;

/** Formats times like {@code DateTimeFormatter.ISO_OFFSET_DATE_TIME}, but faster. Stateless. */
public final class Rfc3339Text {
  private static final int NANOS_PER_TENTH = 100_000_000;

  private Rfc3339Text() {}

  /** Formats a time with seconds, a fraction without trailing zeros, and Z for UTC. */
  public static String of(OffsetDateTime time) {
    StringBuilder text = new StringBuilder(32).append(time.toLocalDate());
    append(text, 'T', time.getHour());
    append(text, ':', time.getMinute());
    append(text, ':', time.getSecond());
    int rest = time.getNano();
    if (rest > 0) {
      text.append('.');
    }
    for (int unit = NANOS_PER_TENTH; rest > 0; unit /= 10) {
      text.append((char) ('0' + rest / unit));
      rest %= unit;
    }
    return text.append(time.getOffset().getId()).toString();
  }

  private static void append(StringBuilder text, char before, int number) {
    text.append(before).append((char) ('0' + number / 10)).append((char) ('0' + number % 10));
  }
}
