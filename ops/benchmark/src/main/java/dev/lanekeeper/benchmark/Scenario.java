package dev.lanekeeper.benchmark;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lanekeeper.benchmark.environment.Distribution;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.time.Duration;

/**
 * The conditions under which the benchmark compares consumers. Immutable.
 *
 * @param product the kind of database
 * @param pauseMillis how long the handler sleeps for each message, in addition to running its SQL
 * @param distribution how the messages are spread over their groups
 */
record Scenario(
    @JsonProperty("engine") DatabaseProduct product, int pauseMillis, Distribution distribution) {
  Duration pause() {
    return Duration.ofMillis(pauseMillis);
  }

  static String displayName(DatabaseProduct product) {
    return switch (product) {
      case H2 -> "H2";
      case POSTGRESQL -> "PostgreSQL";
      case MARIADB -> "MariaDB";
    };
  }

  @Override
  public String toString() {
    String spread = distribution == Distribution.ZIPF ? "Zipf" : "uniform";
    return displayName(product) + ", " + pauseMillis + " ms, " + spread;
  }
}
