package dev.lanekeeper.program.settings;

import dev.lanekeeper.api.internal.TextFiles;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A credential, read from an environment variable or from a file. The file's path is in a second
 * variable, whose name has the suffix {@code _FILE}. A secret is never printed. It cannot be given
 * in the settings file or as an option, because other users of the machine could see it there.
 */
public enum Secret {
  ACCESS_KEY,
  SECRET_KEY,
  DB_PASSWORD;

  static final String MASK = "***";

  /** Returns the name of the environment variable, without the suffix {@code _FILE}. */
  public String variable() {
    return "LANEKEEPER_" + name();
  }

  /**
   * Returns the secret; empty when it is not set.
   *
   * @throws ProgramException when the file cannot be read, or both variables are set
   */
  public Optional<String> read(Map<String, String> environment) {
    return read(environment, variable());
  }

  /**
   * Returns the secret as a setting for display, with a masked value and the name of the variable
   * that provides it; empty if the secret is not set.
   */
  Optional<GivenSetting> masked(Map<String, String> environment) {
    for (String variable : new String[] {variable(), variable() + "_FILE"}) {
      if (!environment.getOrDefault(variable, "").isEmpty()) {
        return Optional.of(new GivenSetting(settingName(), MASK, variable + " in the environment"));
      }
    }
    return Optional.empty();
  }

  /** Returns the name in the spelling of a setting, such as {@code db-password}. */
  String settingName() {
    return SettingNames.ofVariable(variable());
  }

  /**
   * Returns the secret, without the line break that ends a file; empty when it is not set.
   *
   * @param variable the variable's name, such as {@code LANEKEEPER_ACCESS_KEY}
   * @throws ProgramException when the file cannot be read, or both variables are set
   */
  static Optional<String> read(Map<String, String> environment, String variable) {
    String fileVariable = variable + "_FILE";
    Optional<String> value = present(environment, variable);
    Optional<String> file = present(environment, fileVariable);
    if (value.isPresent() && file.isPresent()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(Locale.ROOT, "both %s and %s are set; unset one", variable, fileVariable));
    }
    return value.or(() -> file.map(name -> content(fileVariable, name)));
  }

  private static Optional<String> present(Map<String, String> environment, String variable) {
    return Optional.ofNullable(environment.get(variable)).filter(text -> !text.isEmpty());
  }

  private static String content(String variable, String name) {
    try {
      return TextFiles.readSecret(Path.of(name));
    } catch (IOException | InvalidPathException unreadable) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "cannot read the file that %s names, %s: %s",
              variable,
              name,
              TextFiles.describe(unreadable)),
          unreadable);
    }
  }
}
