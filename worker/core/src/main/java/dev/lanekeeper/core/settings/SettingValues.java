package dev.lanekeeper.core.settings;

import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.settings.Durations;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the values of settings. The parsers throw {@link IllegalArgumentException}. Stateless.
 */
public final class SettingValues {
  private static final Map<Class<?>, Function<String, ?>> PARSERS =
      Map.of(
          String.class, text -> text,
          Integer.class, SettingValues::integer,
          Double.class, SettingValues::decimal,
          Boolean.class, text -> choose(text, List.of(true, false)),
          Duration.class, Durations::parse,
          List.class, SettingValues::durations,
          Endpoints.class, Endpoints::parseHosts);

  private SettingValues() {}

  /** Formats a value in command-line syntax. */
  public static String text(Object value) {
    return value instanceof Collection<?> values
        ? values.stream().map(String::valueOf).collect(Collectors.joining(","))
        : value.toString();
  }

  static Object parse(Class<?> type, String text) {
    return type.isEnum()
        ? choose(text, List.of(type.getEnumConstants()))
        : Objects.requireNonNull(PARSERS.get(type)).apply(text);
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

  static List<Duration> durations(String text) {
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
