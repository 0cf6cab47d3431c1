package dev.lanekeeper.producer.check;

import dev.lanekeeper.ledger.TimeGuess;
import dev.lanekeeper.ledger.TimeRules;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tracks whether the timestamps in one field increase or decrease within message groups. Dates such
 * as 01/02/2026 are tracked under both interpretations, day first and month first, until a value
 * rules one out. Not thread-safe.
 */
final class TimeTrend {
  private static final Pattern TIME_NAME =
      Pattern.compile(
          "(?i:time|date|datum|zeit|fecha|epoch|created|updated|modified|occurred|booked|posted)"
              + "(?!.*(?i:id|by|amount)$)|(^|[/_ -])(?i:at|on|ts|dt|t|day|when)($|_.?s$)|[a-z](At|Ts)$|时间|日期|日時");

  private final String field;
  private final TimeRules rules;
  private final Map<String, String> lastValueByGroup = new HashMap<>();
  private final Interpretation dayFirst = new Interpretation();
  private final Interpretation monthFirst = new Interpretation();
  private boolean certain;

  /** The trend under one interpretation of the dates. */
  private static final class Interpretation {
    private boolean ruledOut;
    private long rises;
    private long falls;
    private @Nullable String firstFall;

    void compare(
        @Nullable Instant previous, @Nullable Instant current, Supplier<String> description) {
      if (previous != null && current != null) {
        if (current.isAfter(previous)) {
          rises++;
        } else if (current.isBefore(previous) && falls++ == 0) {
          firstFall = description.get();
        }
      }
    }

    boolean onlyRises() {
      return rises > 0 && falls == 0;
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
      // A ledger's time can lie outside the years that are guessed.
      TimeGuess previous = TimeGuess.of(previousValue, rules).orElse(time);
      Supplier<String> description =
          () -> "'" + field + "' goes from " + previousValue.strip() + " back to " + value.strip();
      dayFirst.compare(previous.dayFirst(), time.dayFirst(), description);
      monthFirst.compare(previous.monthFirst(), time.monthFirst(), description);
    }
  }

  /**
   * Returns whether the field's name or one of its values shows that the field contains timestamps.
   */
  boolean isTimestampField() {
    return certain;
  }

  /**
   * Returns whether the timestamps have increased at least once under every remaining
   * interpretation.
   */
  boolean hasRisen() {
    return interpretations().allMatch(interpretation -> interpretation.rises > 0);
  }

  /**
   * Returns whether the timestamps increase and never decrease under some remaining interpretation.
   */
  boolean mayBeRising() {
    return interpretations().anyMatch(Interpretation::onlyRises);
  }

  /**
   * Describes the first decrease if the timestamps never increase under some remaining
   * interpretation. Otherwise returns empty.
   */
  Optional<String> firstDecrease() {
    return interpretations()
        .filter(interpretation -> interpretation.rises == 0)
        .flatMap(interpretation -> Stream.ofNullable(interpretation.firstFall))
        .findFirst();
  }

  /**
   * Describes the decreases if they are at least half of the changes, under some remaining
   * interpretation.
   */
  Optional<String> frequentDecreases() {
    return interpretations()
        .filter(each -> each.falls > 0 && each.falls >= each.rises)
        .findFirst()
        .map(
            each ->
                String.format(
                    Locale.ROOT,
                    "the time runs backward in %d of %d steps: %s",
                    each.falls,
                    each.falls + each.rises,
                    each.firstFall));
  }

  private Stream<Interpretation> interpretations() {
    return Stream.of(dayFirst, monthFirst).filter(interpretation -> !interpretation.ruledOut);
  }
}
