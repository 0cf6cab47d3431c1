package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.PlainStatements.execute;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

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
  private final List<String> transactionSql;

  PostgresSessionSetup(SessionSettings settings) {
    this.sessionSql = String.join("; ", statements(settings, false));
    this.transactionSql = statements(settings, true);
  }

  @Override
  public void initialize(Connection connection) throws SQLException {
    execute(connection, sessionSql);
  }

  @Override
  public Connection borrow(Connection connection, ConnectionChanges changes) {
    return TransactionPreamble.wrap(connection, transactionSql);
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
    settings.timeZone().id().ifPresent(id -> sql.add(set + "timezone = '" + zone(id) + "'"));
    settings
        .schema()
        .map(schema -> schema.expression(DatabaseProduct.POSTGRESQL))
        .ifPresent(name -> sql.add(String.format(Locale.ROOT, APPEND_TO_SEARCH_PATH, name, local)));
    sql.add(SessionMark.OWN.postgresLock(local));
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
