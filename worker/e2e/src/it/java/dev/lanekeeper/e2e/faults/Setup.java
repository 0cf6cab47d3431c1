package dev.lanekeeper.e2e.faults;

import dev.lanekeeper.testing.TestOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The features that one history combines. Immutable. */
record Setup(String mode, Database database, Handler handler, int topics) {
  /** Fewer than the groups of any history. */
  static final int CONCURRENCY = 4;

  /** The kinds of handlers. Each also gets some messages with effects. */
  enum Handler {
    SINGLE,
    SHARED,
    BATCH,
    /** Most messages call another service. */
    EFFECT
  }

  /** The databases. */
  enum Database {
    H2,
    POSTGRESQL,
    MARIADB,
    /** With MySQL's driver, which here sends no fractions of seconds. */
    MYSQL
  }

  /**
   * Returns each mode on each database, with and without shared transactions. {@code -Dtest.mode}
   * and {@code -Dtest.database} restrict them.
   */
  static List<Setup> all(long seed) {
    // Unlike Random, it does not begin alike for consecutive seeds.
    SplittableRandom random = new SplittableRandom(seed);
    List<Setup> setups = new ArrayList<>();
    for (String mode : TestOptions.allModes()) {
      for (Database database : Database.values()) {
        for (Handler handler :
            List.of(
                random.nextBoolean() ? Handler.SINGLE : Handler.EFFECT,
                random.nextBoolean() ? Handler.SHARED : Handler.BATCH)) {
          setups.add(new Setup(mode, database, handler, 1 + random.nextInt(2)));
        }
      }
    }
    return setups.stream().filter(Setup::isSelected).toList();
  }

  /** Returns whether {@code -Dtest.mode} and {@code -Dtest.database} allow this set-up. */
  boolean isSelected() {
    return TestOptions.allModes().contains(mode)
        && TestOptions.database().map(database.name()::equalsIgnoreCase).orElse(true);
  }

  int workers() {
    return database == Database.H2 ? 1 : 2;
  }

  boolean pulls() {
    return mode.equals("pull");
  }

  int messagesPerTransaction() {
    return handler == Handler.SHARED || handler == Handler.BATCH ? 32 : 1;
  }

  @Override
  public String toString() {
    return mode + " " + database + " " + handler + " " + topics;
  }
}
