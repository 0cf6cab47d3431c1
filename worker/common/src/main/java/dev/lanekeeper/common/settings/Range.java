package dev.lanekeeper.common.settings;

import java.time.Duration;
import java.util.function.Predicate;

/**
 * The valid values of a setting. Immutable.
 *
 * @param description completes the sentence "The setting has to be"
 */
public record Range<T>(String description, Predicate<T> contains) {

  public static Range<Integer> atLeast(int min) {
    return new Range<>("at least " + min, value -> value >= min);
  }

  public static Range<Integer> between(int min, int max) {
    return new Range<>("from " + min + " to " + max, value -> value >= min && value <= max);
  }

  /** Returns the durations between two inclusive limits, such as 10s and 12h. */
  public static Range<Duration> between(String min, String max) {
    return new Range<>(
        "from " + min + " to " + max,
        time ->
            time.compareTo(Durations.parse(min)) >= 0 && time.compareTo(Durations.parse(max)) <= 0);
  }
}
