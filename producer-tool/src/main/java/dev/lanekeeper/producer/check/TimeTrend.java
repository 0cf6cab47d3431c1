package dev.lanekeeper.producer.check;

import dev.lanekeeper.program.record.TimeGuess;
import dev.lanekeeper.program.record.TimeRules;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the times of one field rise or fall within message groups. Dates such as
 * 01/02/2026 are tracked under both interpretations, day first and month first, until a value rules
 * one out. Not thread-safe.
 */
final class TimeTrend {
  private static final Pattern TIME_NAME =
      Pattern.compile(
          "(?i:time|date|datum|zeit|fecha|epoch|created|updated|modified|occurred|booked|posted)"
              + "(?!.*(?i:id|by|amount)$)|(^|[/_ -])(?i:at|on|ts|dt|t|day|when)($|_.?s$)|[a-z](At|Ts)$|时间|日期|日時");

  private final String field;
  private final TimeRules rules;
  private final Map<String, String> lastValueByGroup = new HashMap<>();
  private final Reading dayFirst = new Reading();
  private final Reading monthFirst = new Reading();
  private boolean certain;

  /** The trend under one interpretation of the dates. */
  private static final class Reading {
    private boolean ruledOut;
    private boolean hasRisen;
    private @Nullable String firstFall;

    void compare(
        @Nullable Instant previous, @Nullable Instant current, Supplier<String> description) {
      if (previous != null && current != null) {
        hasRisen |= current.isAfter(previous);
        if (firstFall == null && current.isBefore(previous)) {
          firstFall = description.get();
        }
      }
    }

    boolean onlyRises() {
      return hasRisen && firstFall == null;
    }
  }

  TimeTrend(String field, TimeRules rules) {
    this.field = field;
    this.rules = rules;
    this.certain = isTimeName(field);
  }

  static boolean isTimeName(String field) {
    return TIME_NAME.matcher(field).find();
  }

  void add(String group, String value, TimeGuess time) {
    certain |= time.certain();
    dayFirst.ruledOut |= time.dayFirst() == null;
    monthFirst.ruledOut |= time.monthFirst() == null;
    String previousValue = lastValueByGroup.put(group, value);
    if (previousValue != null) {
      TimeGuess previous = TimeGuess.of(previousValue, rules).orElseThrow();
      Supplier<String> description =
          () -> "'" + field + "' goes from " + previousValue.strip() + " back to " + value.strip();
      dayFirst.compare(previous.dayFirst(), time.dayFirst(), description);
      monthFirst.compare(previous.monthFirst(), time.monthFirst(), description);
    }
  }

  /** Returns whether the field's name or one of its values shows that it contains times. */
  boolean isCertain() {
    return certain;
  }

  /** Returns whether the times have risen under every remaining interpretation. */
  boolean hasRisen() {
    return readings().allMatch(reading -> reading.hasRisen);
  }

  /** Returns whether the times rise and never fall under some remaining interpretation. */
  boolean mayBeRising() {
    return readings().anyMatch(Reading::onlyRises);
  }

  /**
   * Returns a description of the first decrease in time, provided that the times never increase
   * under a date interpretation (day first or month first) that is still possible. Otherwise
   * returns empty.
   */
  Optional<String> fall() {
    return readings()
        .filter(reading -> !reading.hasRisen)
        .flatMap(reading -> Stream.ofNullable(reading.firstFall))
        .findFirst();
  }

  private Stream<Reading> readings() {
    return Stream.of(dayFirst, monthFirst).filter(reading -> !reading.ruledOut);
  }
}
