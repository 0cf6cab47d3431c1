package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.PlainStatements.execute;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Sets up sessions of PostgreSQL. A session that is shared with other clients is changed only
 * within each transaction, because a pooler such as PgBouncer may give it to another client after
 * the commit. Immutable.
 */
final class PostgresSessionSetup implements SessionSetup {
  /**
   * Appends Lanekeeper's schema to the search path, so that handlers can use the outbox table
   * without a schema prefix, while their own tables take precedence. Leaves a path that has the
   * schema alone, because on PostgreSQL 18 each change makes the driver discard its prepared
   * statements. On older servers only {@code set search_path} does.
   */
  private static final String APPEND_TO_SEARCH_PATH =
      """
      select case when array_position(current_schemas(false), cast(%1$s as name)) is null
                  then set_config('search_path',
                                  concat_ws(', ', nullif(current_setting('search_path'), ''), quote_ident(%1$s)),
                                  %2$b)
             end
      """;

  /** What {@link #statements} can change in a session. */
  private static final List<String> VARIABLES =
      List.of(
          "default_transaction_isolation",
          "lock_timeout",
          "statement_timeout",
          "idle_in_transaction_session_timeout",
          "synchronous_commit",
          "timezone",
          "search_path");

  private static final String READ_SESSION =
      "select pg_backend_pid()" + forEachVariable(", current_setting('NAME')");

  /** Resets each variable first, so that one that had the server's default still follows it. */
  private static final String RESTORE_VARIABLES =
      forEachVariable(
          ", case when set_config('NAME', null, false) <> ? then set_config('NAME', ?, false) end");

  private final List<String> sessionSql;
  private final List<String> transactionSql;
  private final String restoreSql;

  PostgresSessionSetup(SessionSettings settings) {
    this.sessionSql = statements(settings, false);
    this.transactionSql = statements(settings, true);
    this.restoreSql = settings.mark().postgresUnlock() + RESTORE_VARIABLES;
  }

  @Override
  public void initialize(Connection connection) throws SQLException {
    execute(connection, String.join("; ", sessionSql));
  }

  @Override
  public Connection borrow(Connection connection, ConnectionChanges changes) {
    return TransactionPreamble.wrap(connection, transactionSql);
  }

  /** Changes the whole session, unless another process id than that of the login shows a pooler. */
  @Override
  public Connection keep(Connection connection, ConnectionChanges changes) throws SQLException {
    List<String> previous = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(READ_SESSION)) {
      if (!row.next() || row.getInt(1) != PostgresStatus.processId(connection)) {
        return borrow(connection, changes);
      }
      for (int i = 0; i < VARIABLES.size(); i++) {
        previous.add(row.getString(i + 2));
      }
    }
    changes.onClose(() -> restore(connection, previous));
    PlainStatements.executeAll(connection, sessionSql);
    return connection;
  }

  private void restore(Connection connection, List<String> previous) throws SQLException {
    connection.setAutoCommit(true); // A rollback would undo the statement.
    try (PreparedStatement statement = connection.prepareStatement(restoreSql)) {
      for (int i = 0; i < previous.size(); i++) {
        statement.setString(2 * i + 1, previous.get(i));
        statement.setString(2 * i + 2, previous.get(i));
      }
      statement.execute();
    }
  }

  private static String forEachVariable(String template) {
    return VARIABLES.stream()
        .map(name -> template.replace("NAME", name))
        .collect(Collectors.joining());
  }

  private static List<String> statements(SessionSettings settings, boolean local) {
    String set = local ? "set local " : "set ";
    List<String> sql = new ArrayList<>();
    sql.add(set + (local ? "" : "default_") + "transaction_isolation = 'read committed'");
    sql.add(set + "lock_timeout = " + settings.lockTimeout().toMillis());
    sql.add(set + "statement_timeout = " + settings.statementTimeout().toMillis());
    sql.add(
        set
            + "idle_in_transaction_session_timeout = "
            + settings.idleInTransactionTimeout().toMillis());
    sql.add("select " + SynchronousCommit.turnOn(local));
    settings.timeZone().id().ifPresent(id -> sql.add(set + "timezone = '" + zone(id) + "'"));
    settings
        .schema()
        .map(schema -> schema.expression(DatabaseProduct.POSTGRESQL))
        .ifPresent(name -> sql.add(String.format(Locale.ROOT, APPEND_TO_SEARCH_PATH, name, local)));
    sql.add(settings.mark().postgresLock(local));
    return List.copyOf(sql);
  }

  /**
   * Formats a time zone for PostgreSQL, which reads an offset as POSIX does: '+08:00' is eight
   * hours west of UTC. The name in angle brackets is only a label.
   */
  private static String zone(String id) {
    return Character.isLetter(id.charAt(0))
        ? id
        : "<" + id + ">" + (id.startsWith("+") ? "-" : "+") + id.substring(1);
  }
}
