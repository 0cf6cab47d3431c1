package dev.lanekeeper.common.settings;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads {@code 500ms}, {@code 5s}, {@code 2m}, {@code 1h}, {@code 7d} and ISO 8601's {@code PT...}.
 */
public final class Durations {
  private static final Pattern SHORT = Pattern.compile("(\\d{1,18})(ms|s|m|h|d)");
  private static final Map<String, ChronoUnit> UNITS =
      Map.of(
          "ms", ChronoUnit.MILLIS,
          "s", ChronoUnit.SECONDS,
          "m", ChronoUnit.MINUTES,
          "h", ChronoUnit.HOURS,
          "d", ChronoUnit.DAYS);

  private Durations() {}

  /**
   * Parses a non-negative duration.
   *
   * @throws IllegalArgumentException if the text is not such a duration
   */
  public static Duration parse(String text) {
    try {
      Matcher matcher = SHORT.matcher(text.toLowerCase(Locale.ROOT));
      Duration duration =
          matcher.matches()
              ? Duration.of(Long.parseLong(matcher.group(1)), UNITS.get(matcher.group(2)))
              : Duration.parse(text);
      if (!duration.isNegative()) {
        return duration;
      }
    } catch (DateTimeParseException | ArithmeticException notADuration) {
      // Fall through to the exception below, which shows valid examples.
    }
    throw new IllegalArgumentException(
        "'" + text + "' is not a duration; write 500ms, 5s, 2m, 1h, 7d or PT1M30S");
  }
}
