package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jdbi.v3.core.Handle;

/**
 * Checks the skew between the local clock and the database's. A skew does not affect stored data,
 * but distorts log timestamps and lag metrics.
 */
record ClockCheck(SqlDatabase database) implements Check {
  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  @Override
  public String name() {
    return "clock";
  }

  @Override
  public List<Finding> examine() {
    return List.of(database.reading().withHandle(ClockCheck::compare));
  }

  private static Finding compare(Handle handle) {
    handle.execute("select 1"); // Keeps the connection setup out of the measurement.
    Instant before = Instant.now();
    Instant databaseTime =
        handle.createQuery("select current_timestamp").mapTo(Instant.class).one();
    return evaluate(before, databaseTime, Instant.now());
  }

  /** Evaluates the skew, allowing for the duration of the query. */
  static Finding evaluate(Instant before, Instant databaseTime, Instant after) {
    Duration early = Duration.between(databaseTime, before);
    Duration late = Duration.between(after, databaseTime);
    Duration skew = early.compareTo(late) > 0 ? early : late;
    return skew.compareTo(TOLERANCE) > 0
        ? Finding.warning(
            "clock",
            String.format(
                Locale.ROOT,
                "the clocks of this machine and of the database are %d s apart",
                skew.toSeconds()),
            "the lag in metrics and the times in logs are off by that amount; stored data is correct",
            "timedatectl set-ntp true")
        : Finding.ok(
            "clock",
            String.format(Locale.ROOT, "within %d s of the database's", TOLERANCE.toSeconds()));
  }
}
