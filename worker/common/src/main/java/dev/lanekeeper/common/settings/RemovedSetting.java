package dev.lanekeeper.common.settings;

import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the last release had, and this one refuses. Each stops the start like an
 * unknown setting, but also as a variable: ignoring it would silently change what a worker does.
 */
public enum RemovedSetting {
  ADMIN_ENDPOINT("admin-endpoint", ConnectionSettings.NAME_SERVER.key()),
  WATCHDOG("watchdog", null);

  private final String key;
  private final @Nullable String successor;

  RemovedSetting(String key, @Nullable String successor) {
    this.key = key;
    this.successor = successor;
  }

  /** Finds a removed setting as {@link Setting#named} finds a current one. */
  public static Optional<RemovedSetting> named(String name) {
    return Stream.of(values()).filter(removed -> Setting.isSpelled(removed.key, name)).findFirst();
  }

  public String key() {
    return key;
  }

  /** Returns the key of the setting that takes the same values. */
  public Optional<String> successor() {
    return Optional.ofNullable(successor);
  }

  /** Returns the suffix of an error, in place of {@link Suggestion#didYouMean}. */
  public String hint(Spelling spelling) {
    return "; it was removed, "
        + successor()
            .map(name -> Phrase.format("use %s", SettingName.of(name)).render(spelling))
            .orElse("and nothing replaces it");
  }
}
