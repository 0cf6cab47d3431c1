package dev.lanekeeper.engine.internal.runtime.setup;

import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.settings.Durations;
import dev.lanekeeper.core.schedule.Deadline;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Limits how long one attempt of a set-up waits for locks on PostgreSQL. A session looks for a
 * deadlock once, after it has waited for {@code deadlock_timeout}, and is itself ended if it finds
 * one. The set-up therefore gives up before any session that it blocks has waited that long. Not
 * thread-safe.
 *
 * @param attempt the number of the attempt, from 1. Early ones block writers only briefly, and
 *     later ones outlast longer transactions
 */
record LockBudget(Connection connection, Deadline deadline, int attempt) {
  private static final String DEADLOCK_TIMEOUT = "select current_setting('deadlock_timeout')";

  /** Leaves time for the rollback. */
  private static final double SHARE_OF_DEADLOCK_TIMEOUT = 0.9;

  private static final double SHARE_PER_ATTEMPT = 1.0 / 16;

  /** {@code lock_timeout} applies to each lock, and a statement can need several. */
  private static final double MAX_SHARE_PER_LOCK = 0.5;

  /** Starts the budget. Call this before the first lock that blocks writers. */
  static LockBudget start(Connection connection, int attempt, LongSupplier nanoTime)
      throws SQLException {
    String setting = PlainStatements.query(connection, DEADLOCK_TIMEOUT);
    long millis = Durations.parse(setting.replace("min", "m")).toMillis();
    return new LockBudget(
        connection,
        Deadline.after(Duration.ofMillis((long) (millis * SHARE_OF_DEADLOCK_TIMEOUT)), nanoTime),
        attempt);
  }

  /** Gives the next statement its share of the remaining time, but no more than the limit. */
  void limitNextStatement(Duration limit) throws SQLException {
    double share = Math.min(MAX_SHARE_PER_LOCK, attempt * SHARE_PER_ATTEMPT);
    long millis = Math.min(limit.toMillis(), (long) (deadline.remaining().toMillis() * share));
    // Zero would mean no limit.
    PlainStatements.execute(connection, "set local lock_timeout = " + Math.max(1, millis));
  }
}
