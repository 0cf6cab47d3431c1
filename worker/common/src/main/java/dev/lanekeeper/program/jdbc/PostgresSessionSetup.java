package dev.lanekeeper.program.jdbc;

import static dev.lanekeeper.program.jdbc.PlainStatements.execute;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Sets up sessions of PostgreSQL. A session that is shared with other clients is changed only
 * within each transaction, because a pooler such as PgBouncer may give it to another client after
 * the commit. Immutable.
 */
final class PostgresSessionSetup implements SessionSetup {
  /**
   * Appends Lanekeeper's schema to the search path, so that handlers can use the outbox table
   * without a schema prefix, while their own tables take precedence. Uses {@code set_config},
   * because {@code set search_path} would make the driver discard its prepared statements.
   */
  private static final String APPEND_TO_SEARCH_PATH =
      """
      select set_config('search_path',
                        concat_ws(', ', nullif(current_setting('search_path'), ''), quote_ident(%s)),
                        %b)
      """;

  private final String sessionSql;
  private final String transactionSql;

  PostgresSessionSetup(SessionSettings settings) {
    this.sessionSql =
        "set default_transaction_isolation = 'read committed'; " + sql(settings, false);
    this.transactionSql =
        "set local transaction_isolation = 'read committed'; " + sql(settings, true);
  }

  @Override
  public void initialize(Connection connection) throws SQLException {
    execute(connection, sessionSql);
  }

  @Override
  public Connection borrow(Connection connection, ConnectionChanges changes) {
    return TransactionPreamble.wrap(connection, transactionSql);
  }

  private static String sql(SessionSettings settings, boolean local) {
    String set = local ? "set local " : "set ";
    StringJoiner sql = new StringJoiner("; ");
    sql.add(set + "lock_timeout = " + settings.lockTimeout().toMillis());
    sql.add(set + "statement_timeout = " + settings.statementTimeout().toMillis());
    sql.add(
        set
            + "idle_in_transaction_session_timeout = "
            + settings.idleInTransactionTimeout().toMillis());
    settings.timeZone().id().ifPresent(id -> sql.add(set + "time zone " + zone(id)));
    settings
        .schema()
        .map(schema -> schema.expression(DatabaseProduct.POSTGRESQL))
        .ifPresent(name -> sql.add(String.format(Locale.ROOT, APPEND_TO_SEARCH_PATH, name, local)));
    return sql.toString();
  }

  /**
   * Formats a time zone for SQL. An offset becomes an interval, because PostgreSQL would read the
   * string '+08:00' as eight hours west of UTC.
   */
  private static String zone(String id) {
    return Character.isLetter(id.charAt(0))
        ? "'" + id + "'"
        : "interval '" + id + "' hour to minute";
  }
}
