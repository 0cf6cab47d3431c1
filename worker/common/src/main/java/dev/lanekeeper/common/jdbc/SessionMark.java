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

/**
 * Identifies the database sessions that Lanekeeper uses in one process, so that another process can
 * end them if this one freezes. The mark is an advisory lock that nobody waits for. An
 * application's session has it only while it is borrowed. Immutable.
 */
public record SessionMark(long value) {

  /** The mark of this process. */
  public static final SessionMark OWN = new SessionMark(new SecureRandom().nextLong() >>> 1);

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

  /** Returns the mark of the process that has created an id with {@link #newId}. */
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

  /** Returns the assignment that marks a session of MariaDB or MySQL. */
  String mariaDbLock() {
    return "@lanekeeper_mark = get_lock(" + lockName("connection_id()") + ", 0)";
  }

  String mariaDbUnlock() {
    return "@lanekeeper_mark = release_lock(" + lockName("connection_id()") + ")";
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
}
