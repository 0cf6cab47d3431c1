package dev.lanekeeper.producer.check;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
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

  /** The number of groups whose last text is kept, to be quoted in a message. */
  private static final int MAX_TEXTS = 1000;

  private final String field;
  private final GroupTimes lastTimes = new GroupTimes();
  private final Map<Integer, String> lastTexts = new HashMap<>();
  private final Interpretation dayFirst = new Interpretation(DateOrder.DAY_FIRST);
  private final Interpretation monthFirst = new Interpretation(DateOrder.MONTH_FIRST);
  private boolean certain;

  /** The trend under one interpretation of the dates. */
  private final class Interpretation {
    private final DateOrder order;
    private boolean ruledOut;
    private long rises;
    private long falls;
    private @Nullable String firstFall;

    Interpretation(DateOrder order) {
      this.order = order;
    }

    void compare(int group, FieldTime time) {
      long previous = lastTimes.get(group, order);
      long current = order.read(time.guess());
      ruledOut |= current == GroupTimes.NONE;
      if (ruledOut || previous == GroupTimes.NONE) {
        return;
      }
      if (current > previous) {
        rises++;
      } else if (current < previous && falls++ == 0) {
        String from = lastTexts.getOrDefault(group, "a later time");
        firstFall = "'" + field + "' goes from " + from.strip() + " back to " + time.text().strip();
      }
    }

    boolean onlyRises() {
      return rises > 0 && falls == 0;
    }
  }

  TimeTrend(String field) {
    this.field = field;
    this.certain = isTimeName(field);
  }

  static boolean isTimeName(String field) {
    return TIME_NAME.matcher(field).find();
  }

  void add(int group, FieldTime time) {
    certain |= time.guess().certain();
    dayFirst.compare(group, time);
    monthFirst.compare(group, time);
    lastTimes.set(group, order -> order.read(time.guess()));
    if (lastTexts.size() < MAX_TEXTS || lastTexts.containsKey(group)) {
      lastTexts.put(group, time.text());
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
        .map(each ->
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
