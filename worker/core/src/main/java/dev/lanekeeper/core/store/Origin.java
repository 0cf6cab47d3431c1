package dev.lanekeeper.core.store;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/**
 * The queue of a message and its time of sending. For messages without sequence numbers, these
 * values are the only way to detect that a group's messages arrived out of order after the group
 * moved to another queue. Immutable.
 *
 * @param millis the time of sending by the producer's clock, since the epoch
 */
public record Origin(String queue, long millis) {

  /**
   * Returns whether a later message from another queue was applied first. Messages of the same
   * queue always count as ordered, regardless of their send times.
   */
  public boolean isOvertakenBy(Origin applied) {
    return !queue.equals(applied.queue) && millis < applied.millis;
  }

  /**
   * Returns the SQL condition that a message was not overtaken, which compares its origin with the
   * one in its group's row. The condition is true if either origin is unknown.
   */
  public static String notOvertakenSql(String tablePrefix) {
    return String.format(
        Locale.ROOT,
        "(%1$sorigin_queue != :origin_queue and %1$sorigin_millis > :origin_millis) is not true",
        tablePrefix);
  }

  public static Optional<Origin> read(ResultSet row) throws SQLException {
    long millis = row.getLong("origin_millis");
    return Optional.ofNullable(row.getString("origin_queue"))
        .map(queue -> new Origin(queue, millis));
  }

  @Override
  public String toString() {
    return "queue " + queue + " at " + Instant.ofEpochMilli(millis);
  }
}
