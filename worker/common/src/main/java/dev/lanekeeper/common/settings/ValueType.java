package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.broker.Endpoints;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The type of a setting. Immutable.
 *
 * @param label stands for a value in the help
 * @param parser throws an {@link IllegalArgumentException} for invalid text
 */
public record ValueType<T>(Class<? super T> javaType, String label, Function<String, T> parser) {

  public static final ValueType<Integer> COUNT =
      new ValueType<>(Integer.class, "N", ValueType::integer);
  public static final ValueType<Double> DECIMAL =
      new ValueType<>(Double.class, "N", ValueType::decimal);
  public static final ValueType<Boolean> SWITCH =
      new ValueType<>(Boolean.class, "", text -> choose(text, List.of(true, false)));
  public static final ValueType<Duration> DURATION =
      new ValueType<>(Duration.class, "DURATION", Durations::parse);
  public static final ValueType<List<Duration>> DURATIONS =
      new ValueType<List<Duration>>(List.class, "DURATION", ValueType::durations);
  public static final ValueType<Endpoints> HOSTS =
      new ValueType<>(Endpoints.class, "HOST:PORT", Endpoints::parseHostsOrNone);

  public static ValueType<String> text(String label) {
    return new ValueType<>(String.class, label, text -> text);
  }

  public static <E extends Enum<E>> ValueType<E> choice(Class<E> type, String label) {
    return new ValueType<>(type, label, text -> choose(text, List.of(type.getEnumConstants())));
  }

  /** Formats a value in command-line syntax. */
  public static String format(Object value) {
    return value instanceof Collection<?> values
        ? values.stream().map(String::valueOf).collect(Collectors.joining(","))
        : value.toString();
  }

  private static int integer(String text) {
    try {
      return Integer.parseInt(text.strip());
    } catch (NumberFormatException invalid) {
      throw new IllegalArgumentException("'" + text + "' is not a whole number", invalid);
    }
  }

  private static double decimal(String text) {
    try {
      return Double.parseDouble(text);
    } catch (NumberFormatException invalid) {
      throw new IllegalArgumentException("'" + text + "' is not a number", invalid);
    }
  }

  private static List<Duration> durations(String text) {
    return text.isBlank()
        ? List.of()
        : Stream.of(text.split(",", -1)).map(String::strip).map(Durations::parse).toList();
  }

  private static <T> T choose(String text, List<T> choices) {
    List<String> names =
        choices.stream().map(choice -> choice.toString().toLowerCase(Locale.ROOT)).toList();
    int index = names.indexOf(text.strip().toLowerCase(Locale.ROOT));
    if (index < 0) {
      throw new IllegalArgumentException(
          "'" + text + "' is not one of " + String.join(", ", names));
    }
    return choices.get(index);
  }
}
