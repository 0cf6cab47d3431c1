package dev.lanekeeper.common.output;

import java.time.Duration;
import java.util.Locale;

/** Formats durations for logs and errors, such as {@code 1.2 s}, {@code 2 min 5 s}. */
public final class DurationText {
  private static final long EXACT_BELOW_MILLIS = 10_000;

  private DurationText() {}

  /** Formats a duration, truncated to its two largest units. */
  public static String of(Duration duration) {
    if (duration.isNegative()) {
      return "-" + of(duration.negated());
    }
    if (duration.toDays() > 0) {
      return join(duration.toDays(), "d", duration.toHoursPart(), "h");
    }
    if (duration.toHours() > 0) {
      return join(duration.toHours(), "h", duration.toMinutesPart(), "min");
    }
    if (duration.toMinutes() > 0) {
      return join(duration.toMinutes(), "min", duration.toSecondsPart(), "s");
    }
    long millis = duration.toMillis();
    if (millis > 0 && millis < 1000) {
      return millis + " ms";
    }
    long tenths = millis % 1000 / 100;
    return millis < EXACT_BELOW_MILLIS && tenths > 0
        ? String.format(Locale.ROOT, "%d.%d s", duration.toSeconds(), tenths)
        : duration.toSeconds() + " s";
  }

  private static String join(long large, String largeUnit, int small, String smallUnit) {
    return large + " " + largeUnit + (small == 0 ? "" : " " + small + " " + smallUnit);
  }
}
