package dev.lanekeeper.common.settings;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings that the last release had, and this one refuses. Each stops the start like an
 * unknown setting, but also as a variable: ignoring it would silently change what a worker does.
 */
public enum RemovedSetting {
  ADMIN_ENDPOINT("admin-endpoint", Phrase.format("use %s", ConnectionSettings.NAME_SERVER)),
  WATCHDOG("watchdog", Phrase.of("and nothing replaces it"));

  private final String key;

  @SuppressWarnings("ImmutableEnumChecker") // A phrase is immutable.
  private final Phrase advice;

  RemovedSetting(String key, Phrase advice) {
    this.key = key;
    this.advice = advice;
  }

  /** Finds a removed setting as {@link Setting#named} finds a current one. */
  public static Optional<RemovedSetting> named(String name) {
    return Stream.of(values()).filter(removed -> Setting.isSpelled(removed.key, name)).findFirst();
  }

  public String key() {
    return key;
  }

  /** Returns the suffix of an error, in place of {@link Suggestion#didYouMean}. */
  public String hint(Spelling spelling) {
    return "; it was removed, " + advice.render(spelling);
  }
}
