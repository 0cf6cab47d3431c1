package dev.lanekeeper.api.internal;

import dev.lanekeeper.api.HandlerSettings;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds a handler's settings in the environment and the settings file, and remembers those that
 * were read. No error quotes a value. Thread-safe.
 */
public final class SettingLookup implements HandlerSettings {
  /** Starts a handler's keys in the settings file. No option of ours may start with this word. */
  public static final String KEY_PREFIX = "app.";

  public static final String VARIABLE_PREFIX = "LANEKEEPER_APP_";

  private static final String FILE_SUFFIX = "-file";

  private final Map<String, String> file;
  private final Map<String, String> environment;
  private final Map<String, String> valuesRead = new ConcurrentHashMap<>();
  private final Set<String> requested = ConcurrentHashMap.newKeySet();

  public SettingLookup(Map<String, String> file, Map<String, String> environment) {
    this.file = Map.copyOf(file);
    this.environment = Map.copyOf(environment);
  }

  /** Returns settings in which each value is set as a variable. */
  public static SettingLookup of(Map<String, String> values) {
    Map<String, String> environment = new HashMap<>();
    values.forEach((name, value) -> environment.put(variable(name), value));
    return new SettingLookup(Map.of(), environment);
  }

  /**
   * Returns the values that were read so far. The value is empty for a secret, and for a setting
   * that was only tested with {@link #has}.
   */
  public Map<String, String> valuesRead() {
    return Map.copyOf(valuesRead);
  }

  /**
   * Returns the handler's keys and variables that are set, and that nothing has asked for, sorted.
   */
  public List<String> unread() {
    return Stream.concat(namesIn(file, KEY_PREFIX), namesIn(environment, VARIABLE_PREFIX))
        .filter(name -> !requested.contains(name))
        .toList();
  }

  private static Stream<String> namesIn(Map<String, String> source, String prefix) {
    return source.entrySet().stream()
        .filter(entry -> entry.getKey().startsWith(prefix) && !entry.getValue().isBlank())
        .map(Map.Entry::getKey)
        .sorted();
  }

  @Override
  public boolean has(String name) {
    boolean isSet = find(name).or(() -> find(name + FILE_SUFFIX)).isPresent();
    if (isSet) {
      valuesRead.putIfAbsent(name, "");
    }
    return isSet;
  }

  @Override
  public String text(String name) {
    String value =
        find(name)
            .orElseThrow(() ->
                invalid(name, "is missing; add it to the settings file, or set " + variable(name)));
    valuesRead.put(name, value);
    return value;
  }

  @Override
  public BigDecimal decimal(String name) {
    return number(name, "a number such as 0.25", BigDecimal::new);
  }

  @Override
  public long integer(String name) {
    return number(name, "a whole number", Long::valueOf);
  }

  @Override
  public boolean bool(String name) {
    return switch (text(name).toLowerCase(Locale.ROOT)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw malformed(name, "true or false");
    };
  }

  @Override
  public String secret(String name) {
    String remedy =
        "set " + variable(name) + ", or name its file in " + variable(name + FILE_SUFFIX);
    if (inFile(name).isPresent()) {
      throw invalid(name, "is a secret and cannot be in the settings file; " + remedy);
    }
    if (inEnvironment(name).isPresent() && inEnvironment(name + FILE_SUFFIX).isPresent()) {
      throw invalid(name, "is set twice; either " + remedy);
    }
    valuesRead.put(name, "");
    return inEnvironment(name)
        .or(() -> find(name + FILE_SUFFIX).map(path -> readSecret(name, path)))
        .orElseThrow(() -> invalid(name, "is missing; " + remedy));
  }

  private String readSecret(String name, String path) {
    try {
      return TextFiles.readSecret(Path.of(path));
    } catch (IOException | InvalidPathException unreadable) {
      throw invalid(
          name + FILE_SUFFIX,
          "(from "
              + origin(name + FILE_SUFFIX)
              + ") names a file that cannot be used: "
              + TextFiles.describe(unreadable));
    }
  }

  private <T> T number(String name, String expected, Function<String, T> parser) {
    try {
      return parser.apply(text(name));
    } catch (NumberFormatException notANumber) {
      throw malformed(name, expected);
    }
  }

  private Optional<String> find(String name) {
    return inEnvironment(name).or(() -> inFile(name)).map(String::strip);
  }

  private Optional<String> inEnvironment(String name) {
    // Every lookup passes here. A key counts as read even if its variable overrides it.
    requested.addAll(List.of(variable(name), KEY_PREFIX + name));
    return Optional.ofNullable(environment.get(variable(name))).filter(value -> !value.isBlank());
  }

  private Optional<String> inFile(String name) {
    return Optional.ofNullable(file.get(KEY_PREFIX + name)).filter(value -> !value.isBlank());
  }

  private static String variable(String name) {
    return VARIABLE_PREFIX + name.toUpperCase(Locale.ROOT).replace('-', '_').replace('.', '_');
  }

  private IllegalArgumentException malformed(String name, String expected) {
    return invalid(name, "must be " + expected + "; correct it in " + origin(name));
  }

  private String origin(String name) {
    return inEnvironment(name).isPresent() ? variable(name) : "the settings file";
  }

  private static IllegalArgumentException invalid(String name, String problem) {
    return new IllegalArgumentException("the setting " + KEY_PREFIX + name + " " + problem);
  }
}
