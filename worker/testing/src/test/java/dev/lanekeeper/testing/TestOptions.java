package dev.lanekeeper.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;

/** The system properties that select how much is tested; see CONTRIBUTING.md. */
public final class TestOptions {

  private static final long NEW_SEED = new Random().nextInt(1 << 30);

  /** The selections of tests. */
  public enum Tier {
    BASIC,
    CI,
    LONG,
    /** The long tier, but with each fault only once in simple and once in push mode. */
    RELEASE,
    /** Tests that were selected by name, or in an IDE. */
    NAMED
  }

  private TestOptions() {}

  /** Returns whether the slow variants of tests run too. */
  public static boolean isLong() {
    return tier() != Tier.BASIC && tier() != Tier.CI;
  }

  public static Tier tier() {
    return Tier.valueOf(System.getProperty("test.tier", "named").toUpperCase(Locale.ROOT));
  }

  /**
   * Declares that a test needs more than a JDK and Maven. If that is missing, the test fails in CI,
   * and is skipped elsewhere.
   */
  public static void require(boolean isInstalled, String what) {
    assertThat(tier())
        .as("the test needs %s, so it belongs in src/it", what)
        .isNotEqualTo(Tier.BASIC);
    assumeTrue(isInstalled || tier() == Tier.CI, "the test needs " + what);
    assertThat(isInstalled).as("the test needs %s", what).isTrue();
  }

  /**
   * Returns the seed of a randomized test: {@code -Dtest.seed}, a new one with {@code -Plong}, or
   * else the given one.
   */
  public static long seed(long fixed) {
    long seed = Long.getLong("test.seed", isLong() && tier() != Tier.NAMED ? NEW_SEED : fixed);
    if (seed != fixed) {
      System.out.println("repeat with -Dtest.seed=" + seed);
    }
    return seed;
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
    List<String> all = allModes();
    return isLong() || all.size() == 1 ? all : List.of("simple", "push");
  }

  /** Returns the receive mode of {@code -Dtest.mode}, or else all modes. */
  public static List<String> allModes() {
    String mode = System.getProperty("test.mode");
    return mode == null ? List.of("simple", "push", "pull") : List.of(mode);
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
