package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.store.sql.Dialect;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.ConnectionException;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.transaction.TransactionIsolationLevel;

/**
 * Checks that database sessions use {@code READ COMMITTED}, are writable and have timeouts. These
 * settings are lost if a pooler such as PgBouncer switches sessions without the worker's knowledge.
 */
final class SessionCheck implements Check {
  /** SQLSTATEs for a duplicate or unknown prepared statement, which reveal a changed session. */
  private static final Set<String> PREPARED_ELSEWHERE = Set.of("42P05", "26000");

  private final SqlDatabase database;
  private final Dialect dialect;

  SessionCheck(SqlDatabase database) {
    this.database = database;
    this.dialect = Dialect.of(database.product());
  }

  @Override
  public String name() {
    return "database session";
  }

  @Override
  public List<Finding> examine() {
    if (!database.sharesSessions()
        && database.poolSize() > 1
        && dialect.sessionQuery().filter(query -> !keepsItsSession(query)).isPresent()) {
      return List.of(
          error(
              "a pooler gives each transaction another session",
              "timeouts, time zone and schema of a session are lost, or come from another client",
              Phrase.format("add %s shared", CommandOption.DB_SESSIONS)));
    }
    List<Finding> findings = database.reading().inTransaction(this::examine);
    findings.addAll(new TimeZoneCheck(name(), database).examine());
    String sharing = database.sharesSessions() ? "; shared with other clients" : "";
    return findings.isEmpty()
        ? List.of(ok("read committed, writable, bounded in time" + sharing))
        : findings;
  }

  /**
   * Returns whether a connection keeps its server session across transactions. A pooler could
   * assign the same session again by chance, so a second connection tries to take that session in
   * between.
   */
  private boolean keepsItsSession(String query) {
    try (Connection one = database.pooledConnection();
        Connection other = database.pooledConnection()) {
      one.setAutoCommit(false);
      other.setAutoCommit(false);
      Set<Long> sessions = new HashSet<>();
      sessions.add(sessionIdAndCommit(one, query));
      sessionId(other, query); // Occupies a session until the rollback below.
      sessions.add(sessionIdAndCommit(one, query));
      other.rollback();
      sessions.add(sessionIdAndCommit(one, query)); // Detects a pooler that rotates its sessions.
      sessions.add(sessionIdAndCommit(one, query));
      return sessions.size() == 1;
    } catch (SQLException failure) {
      if (PREPARED_ELSEWHERE.contains(String.valueOf(failure.getSQLState()))) {
        return false;
      }
      throw new ConnectionException(failure);
    }
  }

  private static long sessionIdAndCommit(Connection connection, String query) throws SQLException {
    long session = sessionId(connection, query);
    connection.commit();
    return session;
  }

  private static long sessionId(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    }
  }

  private List<Finding> examine(Handle handle) {
    List<Finding> findings = new ArrayList<>();
    if (handle.getTransactionIsolationLevel() != TransactionIsolationLevel.READ_COMMITTED) {
      findings.add(
          error(
              "transactions are not read committed",
              "a worker that waited for a group's row would not see what the previous worker"
                  + " wrote",
              Phrase.format("behind a pooler, add %s shared", CommandOption.DB_SESSIONS)));
    }
    dialect.sessionProblems(handle).stream()
        .map(problem -> Finding.error(name(), problem))
        .forEach(findings::add);

    return findings;
  }
}
