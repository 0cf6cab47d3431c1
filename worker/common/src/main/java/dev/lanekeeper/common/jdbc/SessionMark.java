package dev.lanekeeper.common.jdbc;

import java.security.SecureRandom;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the database sessions of one engine, so that another can end them if this one freezes.
 * The mark is an advisory lock that nobody waits for. An application's session has it only while it
 * is borrowed. Thread-safe.
 */
public final class SessionMark {

  /** The state of another role's session is hidden; trying to end it reports the missing right. */
  private static final String END_POSTGRESQL =
      """
      select pg_terminate_backend(mark.pid)
        from pg_locks mark join pg_stat_activity activity on activity.pid = mark.pid
       where mark.locktype = 'advisory' and mark.objsubid = 1
         and cast(mark.classid as bigint) = %d and cast(mark.objid as bigint) = %d
         and activity.datname = current_database()
         and (activity.state is null or activity.xact_start < clock_timestamp() - interval '2' second)
      """;

  private static final String FIND_MARIADB =
      "select id from information_schema.processlist where db = database() and time >= 2 and is_used_lock(%s) = id";

  private static final int ER_NO_SUCH_THREAD = 1094;

  private final long value;

  /** Some servers refuse named locks, as Galera clusters may. Sessions then stay unmarked. */
  private volatile boolean isRefused;

  private SessionMark(long value) {
    this.value = value;
  }

  /** Creates a mark that no other engine has. */
  public static SessionMark random() {
    return new SessionMark(new SecureRandom().nextLong() >>> 1);
  }

  /** Returns the mark of the engine that has created an id with {@link #newId}. */
  public static SessionMark of(String id) {
    return new SessionMark(UUID.fromString(id).getLeastSignificantBits());
  }

  /** Returns a random id that contains this mark. */
  public String newId() {
    return new UUID(UUID.randomUUID().getMostSignificantBits(), value).toString();
  }

  /** Returns the statement that marks a transaction or a session of PostgreSQL. */
  String postgresLock(boolean isForTransaction) {
    return "select pg_advisory_" + (isForTransaction ? "xact_" : "") + "lock_shared(" + value + ")";
  }

  String postgresUnlock() {
    return "select pg_advisory_unlock_shared(" + value + ")";
  }

  /**
   * Runs a {@code set} statement.
   *
   * @return what must be appended to a later {@code set} statement to remove the mark
   */
  String setAndMarkMariaDb(Connection connection, String set) throws SQLException {
    if (!isRefused) {
      try {
        PlainStatements.execute(
            connection,
            set + ", @lanekeeper_mark = get_lock(" + lockName("connection_id()") + ", 0)");
        return ", @lanekeeper_mark = release_lock(" + lockName("connection_id()") + ")";
      } catch (SQLException failure) {
        if (SqlFailures.isConnectionFailure(failure)) {
          throw failure;
        }
      }
    }
    PlainStatements.execute(connection, set);
    isRefused = true;
    return "";
  }

  /** MariaDB's named locks are exclusive, so each session needs its own. */
  private String lockName(String sessionId) {
    return "concat('lanekeeper-" + value + "-', " + sessionId + ")";
  }

  /**
   * Ends the marked sessions that have stalled for two seconds. Their transactions roll back, as
   * after any lost connection.
   *
   * @throws SQLException if the database or an SQL firewall refuses that
   */
  public void endStalledSessions(Connection connection) throws SQLException {
    switch (DatabaseProduct.ofUrl(connection.getMetaData().getURL()).orElseThrow()) {
      case POSTGRESQL ->
          PlainStatements.execute(
              connection,
              String.format(Locale.ROOT, END_POSTGRESQL, value >>> 32, value & 0xFFFFFFFFL));
      case MARIADB -> {
        for (long session : stalledMariaDbSessions(connection)) {
          kill(connection, session);
        }
      }
      case H2 -> {} // Its sessions have no mark.
    }
  }

  private List<Long> stalledMariaDbSessions(Connection connection) throws SQLException {
    List<Long> sessions = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(String.format(Locale.ROOT, FIND_MARIADB, lockName("id")))) {
      while (rows.next()) {
        sessions.add(rows.getLong(1));
      }
    }
    return sessions;
  }

  /**
   * Lets the server look up the session that has the mark now. A proxy such as ProxySQL would take
   * a plain number for one of its own sessions, or send it to another server.
   */
  private void kill(Connection connection, long session) throws SQLException {
    try {
      PlainStatements.execute(
          connection, "kill is_used_lock(" + lockName(Long.toString(session)) + ")");
    } catch (SQLException failure) {
      if (failure.getErrorCode() != ER_NO_SUCH_THREAD) {
        throw failure;
      }
    }
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SessionMark mark && mark.value == value;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(value);
  }
}
