package dev.lanekeeper.common.jdbc;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Sets up sessions of MariaDB and MySQL. These databases cannot limit a variable to one
 * transaction. If a session is shared with other clients, its variables are therefore saved and
 * restored. Thread-safe.
 */
final class MariaDbSessionSetup implements SessionSetup {
  /** The timeout that stands for "no limit": one year, the maximum that the servers accept. */
  private static final Duration NO_LIMIT = Duration.ofDays(365);

  /** The value of {@code sql_select_limit} that stands for all rows. */
  private static final BigInteger ALL_ROWS = new BigInteger("18446744073709551615");

  /**
   * With the lowest bit of this variable, a node of a Galera cluster applies the cluster's commits
   * before a transaction's first query. It has no effect on a single server.
   */
  private static final String SYNC_WAIT = "wsrep_sync_wait";

  /** A value that the server computes. */
  private record Expression(String sql) {}

  private final SessionSettings settings;

  /** Whether a version of the server has {@link #SYNC_WAIT}. Only builds with Galera do. */
  private final Map<String, Boolean> hasSyncWait = new ConcurrentHashMap<>();

  MariaDbSessionSetup(SessionSettings settings) {
    this.settings = settings;
  }

  @Override
  public void initialize(Connection connection) throws SQLException {
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    Map<String, Object> variables = variables(connection);
    variables.put("autocommit", 1); // JDBC's method may have no effect; see AutoCommitDefault.
    settings.mark().setAndMarkMariaDb(connection, set(variables, MariaDbSessionSetup::assign));
  }

  /** Saves the previous values in user variables, which spares a round trip to read them. */
  @Override
  public Connection borrow(Connection connection, ConnectionChanges changes) throws SQLException {
    Map<String, Object> variables = variables(connection);
    variables.put(isolationVariable(connection.getMetaData()), "READ-COMMITTED");
    String saveAndAssign =
        set(
            variables,
            (name, value) -> saved(name) + " = " + own(name) + ", " + assign(name, value));
    String restore = set(variables, (name, _) -> own(name) + " = " + saved(name));
    return BorrowedMariaDbSession.wrap(
        connection, settings.mark(), saveAndAssign, restore, changes);
  }

  @Override
  public Connection keep(Connection connection, ConnectionChanges changes) throws SQLException {
    return LazyAutoCommit.wrap(borrow(connection, changes));
  }

  /** MariaDB has had the variable's present name since version 11.1. */
  private static String isolationVariable(DatabaseMetaData server) throws SQLException {
    int version = 100 * server.getDatabaseMajorVersion() + server.getDatabaseMinorVersion();
    return isMariaDb(server) && version < 1101 ? "tx_isolation" : "transaction_isolation";
  }

  private static boolean isMariaDb(DatabaseMetaData server) throws SQLException {
    return server.getDatabaseProductVersion().contains("MariaDB");
  }

  private Map<String, Object> variables(Connection connection) throws SQLException {
    Map<String, Object> variables = new LinkedHashMap<>();
    variables.put("innodb_lock_wait_timeout", settings.lockTimeoutSeconds());
    variables.put("lock_wait_timeout", settings.lockTimeoutSeconds());
    variables.put("sql_select_limit", ALL_ROWS);
    // Pass UTC as an offset, because the server accepts time zone names, even "UTC", only if its
    // time zone tables are loaded.
    settings
        .timeZone()
        .id()
        .ifPresent(id -> variables.put("time_zone", id.equals("UTC") ? "+00:00" : id));
    long statementMillis = settings.statementTimeout().toMillis();
    Duration idle = settings.idleInTransactionTimeout();
    long idleSeconds = SessionSettings.seconds(idle.isZero() ? NO_LIMIT : idle);
    if (isMariaDb(connection.getMetaData())) {
      variables.put("max_statement_time", BigDecimal.valueOf(statementMillis, 3));
      variables.put("idle_transaction_timeout", idleSeconds);
    } else {
      // MySQL applies this timeout only to SELECT statements.
      variables.put("max_execution_time", statementMillis);
      // MySQL has no timeout for idle transactions. The substitute, wait_timeout, also closes
      // sessions that are idle between transactions.
      variables.put("wait_timeout", idleSeconds);
      if (connection.getMetaData().getDatabaseMajorVersion() >= 8) {
        // By default, MySQL caches the table sizes in information_schema for a day.
        variables.put("information_schema_stats_expiry", 0);
      }
    }
    if (hasSyncWait(connection)) {
      variables.put(SYNC_WAIT, new Expression(own(SYNC_WAIT) + " | 1"));
    }
    return variables;
  }

  private boolean hasSyncWait(Connection connection) throws SQLException {
    String version = connection.getMetaData().getDatabaseProductVersion();
    Boolean exists = hasSyncWait.get(version);
    if (exists == null) {
      try (Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("show variables like '" + SYNC_WAIT + "'")) {
        exists = row.next();
      }
      hasSyncWait.put(version, exists);
    }
    return exists;
  }

  private static String set(
      Map<String, Object> variables, BiFunction<String, Object, String> assignment) {
    StringJoiner sql = new StringJoiner(", ", "set ", "");
    variables.forEach((name, value) -> sql.add(assignment.apply(name, value)));
    return sql.toString();
  }

  private static String assign(String name, Object value) {
    if (value instanceof Expression expression) {
      return own(name) + " = " + expression.sql();
    }
    return own(name) + " = " + (value instanceof Number ? value : "'" + value + "'");
  }

  private static String own(String name) {
    return "@@session." + name;
  }

  private static String saved(String name) {
    return "@lanekeeper_" + name;
  }
}
