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
  /**
   * Ends a session two minutes after the last packet of its client. Keep-alive probes cover an idle
   * connection, and the user timeout one with unacknowledged data. Changes nothing if the URL has
   * such a setting, and keeps the server's shorter values. The join omits what an older server
   * lacks.
   */
  private static final String ENABLE_KEEP_ALIVE =
      """
      with tcp as (
        select name, setting, source, wanted
          from pg_settings
          join (values ('tcp_keepalives_idle', 60),
                       ('tcp_keepalives_interval', 10),
                       ('tcp_keepalives_count', 6),
                       ('tcp_user_timeout', 120000)) as ours (name, wanted) using (name)
         where context = 'user')
      select set_config(name, cast(wanted as text), false)
        from tcp
       where cast(setting as integer) not between 1 and wanted
         and not exists (select 1 from tcp where source = 'client')
      """;

  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  private final Driver driver = new Driver();

  PostgresDataSource(DatabaseSettings settings) {
    super(DatabaseProduct.POSTGRESQL, settings);
  }

  @Override
  Connection connect() throws SQLException {
    Properties properties = properties();
    return MachineTimeZone.connect(() -> driver.connect(settings.url(), properties));
  }

  /** Opens a connection of its own, and returns the time zone that other clients get. */
  String serverTimeZone() throws SQLException {
    return ZonelessDriver.serverTimeZone(settings.url(), properties());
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

  @Override
  void enableServerKeepAlive(Connection connection) throws SQLException {
    try {
      PlainStatements.execute(connection, ENABLE_KEEP_ALIVE);
    } catch (SQLException failure) {
      // A hardened server can deny pg_settings or set_config. Its own settings then apply.
      if (!INSUFFICIENT_PRIVILEGE.equals(failure.getSQLState())) {
        throw failure;
      }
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
