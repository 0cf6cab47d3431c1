package dev.lanekeeper.program.settings;

import dev.lanekeeper.common.settings.Problems;
import java.util.List;
import java.util.Map;

/** A command that validates its settings after they have been parsed. */
public interface ValidatingCommand {

  /**
   * Collects values that are out of range or contradict each other. Does no I/O except to read
   * secret files.
   *
   * @param environment the environment variables, which provide the secrets
   */
  void check(Problems problems, Map<String, String> environment);

  /** Like {@link #check(Problems, Map)}, for a command that also reads the settings of topics. */
  default void check(Problems problems, Settings settings) {
    check(problems, settings.environment());
  }

  /**
   * Collects the problems of the user's code that valid settings name. Only {@code config check}
   * calls this, because it can be slow.
   *
   * @return warnings, which leave the settings valid
   */
  default List<String> checkCode(Problems problems, Settings settings) {
    return List.of();
  }

  /** Returns warnings about what only a server can show, for {@code config check}. */
  default List<String> warnings(Settings settings) {
    return List.of();
  }

  /** Returns the defaults that the parsed options replace, by the names of their settings. */
  default Map<String, String> dependentDefaults() {
    return Map.of();
  }
}
