package dev.lanekeeper.program.database;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Properties;
import org.postgresql.Driver;
import org.postgresql.PGConnection;

/**
 * Creates connections to the first reachable PostgreSQL server of the URL, with the current
 * password. Thread-safe.
 */
final class PostgresDataSource extends SettingsDataSource {
  private final Driver driver = new Driver();

  PostgresDataSource(DatabaseSettings settings) {
    super(DatabaseProduct.POSTGRESQL, settings);
  }

  @Override
  Connection connect() throws SQLException {
    Properties properties = properties();
    return MachineTimeZone.connect(() -> driver.connect(settings.url(), properties));
  }

  /**
   * Detects a connection pooler such as PgBouncer by comparing the backend process id reported at
   * login with the real one. They differ behind a pooler, which generates its own ids in order to
   * route cancel requests.
   */
  @Override
  boolean detectPooler(Connection connection) throws SQLException {
    return connection.unwrap(PGConnection.class).getBackendPID()
        != Long.parseLong(PlainStatements.query(connection, "select pg_backend_pid()"));
  }

  /**
   * Turns named prepared statements off, because a pooler shares the session with other clients. A
   * {@code prepareThreshold} in the URL takes precedence.
   */
  @Override
  void prepareForSharing(Connection connection) throws SQLException {
    if (!settings.url().contains("prepareThreshold=")) {
      connection.unwrap(PGConnection.class).setPrepareThreshold(0);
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
}
