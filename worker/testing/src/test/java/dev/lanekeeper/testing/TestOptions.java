package dev.lanekeeper.testing;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The system properties that select how much is tested; see CONTRIBUTING.md. */
public final class TestOptions {

  private TestOptions() {}

  /** Returns whether {@code -Plong} is active, which adds the slow variants of tests. */
  public static boolean isLong() {
    return Boolean.getBoolean("test.long");
  }

  /** Returns {@code -Dtest.seed}, which repeats a randomized test. */
  public static OptionalLong seed() {
    Long seed = Long.getLong("test.seed");
    return seed == null ? OptionalLong.empty() : OptionalLong.of(seed);
  }

  /** Returns {@code -Dtest.minutes}, the duration of tests that can run for any time. */
  public static Duration duration(Duration unlessSet) {
    Long minutes = Long.getLong("test.minutes");
    return minutes == null ? unlessSet : Duration.ofMinutes(minutes);
  }

  /**
   * Returns the receive mode of {@code -Dtest.mode}, or else all modes; pull mode only with {@code
   * -Plong}.
   */
  public static List<String> modes() {
    String mode = System.getProperty("test.mode");
    if (mode != null) {
      return List.of(mode);
    }
    return isLong() ? List.of("simple", "push", "pull") : List.of("simple", "push");
  }

  /** Returns {@code -Dtest.database}: h2, postgresql, mariadb or mysql. */
  public static Optional<String> database() {
    return Optional.ofNullable(System.getProperty("test.database"));
  }

  /** Returns whether the tests for MariaDB run on MySQL instead. */
  public static boolean usesMySql() {
    return database().equals(Optional.of("mysql"));
  }
}
