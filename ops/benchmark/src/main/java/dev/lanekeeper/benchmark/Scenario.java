package dev.lanekeeper.benchmark;

import dev.lanekeeper.benchmark.environment.Distribution;
import dev.lanekeeper.program.database.Engine;
import java.time.Duration;

/**
 * What the subjects are compared under. Immutable.
 *
 * @param engine of the ledger's database
 * @param pauseMillis that a handler waits beside its statements
 * @param distribution of the messages over their groups
 */
record Scenario(Engine engine, int pauseMillis, Distribution distribution) {
  Duration pause() {
    return Duration.ofMillis(pauseMillis);
  }

  static String displayName(Engine engine) {
    return switch (engine) {
      case H2 -> "H2";
      case POSTGRESQL -> "PostgreSQL";
      case MARIADB -> "MariaDB";
    };
  }

  @Override
  public String toString() {
    String spread = distribution == Distribution.ZIPF ? "Zipf" : "uniform";
    return displayName(engine) + ", " + pauseMillis + " ms, " + spread;
  }
}
