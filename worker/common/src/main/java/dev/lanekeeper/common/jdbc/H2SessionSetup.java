package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.PlainStatements.execute;
import static dev.lanekeeper.common.jdbc.PlainStatements.query;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Sets up H2 sessions. The lock timeout and the time zone are applied, but not the statement and
 * idle timeouts. Immutable.
 */
public record H2SessionSetup(SessionSettings settings) implements SessionSetup {
  private static final String RESTORING_SQL =
      """
      select 'set lock_timeout ' || lock_timeout() || '; set time zone ''' || setting_value || ''''
        from information_schema.settings
       where setting_name = 'TIME ZONE'
      """;

  /** Returns the statements that apply the settings. */
  public String sql() {
    return "set lock_timeout "
        + settings.lockTimeout().toMillis()
        + settings.timeZone().id().map(id -> "; set time zone '" + id + "'").orElse("");
  }

  @Override
  public void initialize(Connection connection) throws SQLException {
    connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
    execute(connection, sql());
  }

  @Override
  public Connection borrow(Connection connection, ConnectionChanges changes) throws SQLException {
    changes.setReadCommitted();
    String restore = query(connection, RESTORING_SQL);
    changes.onClose(() -> execute(connection, restore));
    execute(connection, sql());
    return connection;
  }
}
