package dev.lanekeeper.common.jdbc;

import java.time.Duration;
import java.util.Optional;

/**
 * The database session settings with which statements run, on Lanekeeper's own connections and on
 * an application's. Immutable.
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
    Duration idleInTransactionTimeout,
    SessionMark mark) {
  private static final Duration MIN_SOCKET_MARGIN = Duration.ofSeconds(1);

  /**
   * Returns the socket timeout in whole seconds, or zero if statements have no limit. It is a third
   * longer than the statement timeout, so that a working database reports its own timeout first,
   * and a stalled database does not block the thread forever.
   */
  public Duration socketTimeout() {
    if (statementTimeout.isZero()) {
      return Duration.ZERO;
    }
    Duration third = statementTimeout.dividedBy(3);
    Duration margin = third.compareTo(MIN_SOCKET_MARGIN) > 0 ? third : MIN_SOCKET_MARGIN;
    return Duration.ofSeconds(statementTimeout.plus(margin).plusMillis(999).toSeconds());
  }

  /** Returns the lock timeout in whole seconds, as MariaDB and MySQL require. */
  public long lockTimeoutSeconds() {
    return seconds(lockTimeout);
  }

  /**
   * Rounds a timeout up to whole seconds. The result is at least 1, because databases interpret 0
   * as "no limit" or "do not wait".
   */
  static long seconds(Duration time) {
    return Math.max(1, time.plusMillis(999).toSeconds());
  }

  SessionSettings withoutTimeLimits() {
    return new SessionSettings(schema, timeZone, lockTimeout, Duration.ZERO, Duration.ZERO, mark);
  }

  /** Returns the same settings for the sessions of another engine. */
  public SessionSettings markedWith(SessionMark other) {
    return new SessionSettings(
        schema, timeZone, lockTimeout, statementTimeout, idleInTransactionTimeout, other);
  }
}
