package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Properties;
import org.postgresql.Driver;

/**
 * Creates connections to the first reachable PostgreSQL server of the URL, with the current
 * password. Sets UTC, timeouts and the search path with statements, because poolers such as
 * PgBouncer reject or drop connection parameters. Thread-safe.
 */
final class PostgresDataSource extends SettingsDataSource {
  private final Driver driver = new Driver();
  private final String sessionSettings;

  PostgresDataSource(DatabaseSettings settings) {
    super(settings);
    this.sessionSettings =
        String.format(
            Locale.ROOT,
            "set lock_timeout = %d; set statement_timeout = %d;"
                + " set idle_in_transaction_session_timeout = %d; set time zone 'UTC'",
            settings.lockTimeout().toMillis(),
            settings.statementTimeout().toMillis(),
            settings.idleInTransactionTimeout().toMillis());
  }

  @Override
  public Connection getConnection() throws SQLException {
    Properties properties = properties();
    Connection connection =
        MachineTimeZone.connect(() -> driver.connect(settings.url(), properties));
    try {
      connection.setNetworkTimeout(Runnable::run, (int) settings.socketTimeout().toMillis());
      prepare(connection);
      return connection;
    } catch (SQLException | RuntimeException failure) {
      connection.close();
      throw failure;
    }
  }

  /**
   * Returns the driver properties, which the URL overrides. The driver ignores non-string values.
   */
  private Properties properties() throws SQLException {
    Properties properties = credentials();
    String seconds = Long.toString(LOGIN_TIMEOUT.toSeconds());
    properties.setProperty("ApplicationName", "lanekeeper");
    properties.setProperty("tcpKeepAlive", "true");
    properties.setProperty("connectTimeout", seconds);
    properties.setProperty("socketTimeout", seconds);
    if (MultiHostSocketFactory.hasMultipleHosts(settings.url())) {
      MultiHostSocketFactory.prepare(properties);
    }
    return properties;
  }

  private void prepare(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(sessionSettings);
    }
    if (settings.schema().isPresent()) {
      SearchPath.open(connection, settings.schema().get());
    }
  }
}
