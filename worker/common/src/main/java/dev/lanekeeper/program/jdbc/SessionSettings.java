package dev.lanekeeper.program.jdbc;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings with which statements run, wherever the connection comes from. Immutable.
 *
 * @param schema the schema of Lanekeeper's tables; empty for the session's current schema
 * @param timeZone the time zone for handlers
 * @param lockTimeout how long a statement waits for a lock
 * @param statementTimeout how long a statement may take; zero for no limit
 * @param idleInTransactionTimeout how long a transaction may be idle; zero for no limit
 */
public record SessionSettings(
    Optional<SchemaName> schema,
    SessionTimeZone timeZone,
    Duration lockTimeout,
    Duration statementTimeout,
    Duration idleInTransactionTimeout) {
  private static final Duration MIN_SOCKET_MARGIN = Duration.ofSeconds(1);

  /**
   * Returns the socket timeout in whole seconds, or zero if statements have no limit. It is a third
   * longer than the statement timeout, so that a working database reports its own timeout first,
   * and a stalled one still releases the thread.
   */
  public Duration socketTimeout() {
    if (statementTimeout.isZero()) {
      return Duration.ZERO;
    }
    Duration third = statementTimeout.dividedBy(3);
    Duration margin = third.compareTo(MIN_SOCKET_MARGIN) > 0 ? third : MIN_SOCKET_MARGIN;
    return Duration.ofSeconds(statementTimeout.plus(margin).plusMillis(999).toSeconds());
  }

  /** Returns the lock timeout in the unit of MariaDB and MySQL. */
  public long lockTimeoutSeconds() {
    return seconds(lockTimeout);
  }

  /** Rounds up to at least one second, because zero means either no limit or no waiting. */
  static long seconds(Duration time) {
    return Math.max(1, time.plusMillis(999).toSeconds());
  }

  SessionSettings withoutTimeLimits() {
    return new SessionSettings(schema, timeZone, lockTimeout, Duration.ZERO, Duration.ZERO);
  }
}
