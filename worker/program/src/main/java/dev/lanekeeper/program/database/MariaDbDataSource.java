package dev.lanekeeper.program.database;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.LazyAutoCommit;
import dev.lanekeeper.common.jdbc.MySqlTls;
import dev.lanekeeper.common.jdbc.PlainStatements;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.Properties;
import java.util.ServiceLoader;
import org.mariadb.jdbc.Configuration;

/**
 * Creates connections to MariaDB and MySQL. Thread-safe.
 *
 * <p>MariaDB's driver also connects to MySQL. A {@code jdbc:mysql:} URL uses MySQL's own driver if
 * that is on the class path. Both drivers accept the same properties.
 */
final class MariaDbDataSource extends SettingsDataSource {
  private static final String MYSQL = "jdbc:mysql:";

  private final MariaDbHosts hosts = new MariaDbHosts();

  MariaDbDataSource(DatabaseSettings settings) {
    super(DatabaseProduct.MARIADB, settings);
  }

  @Override
  Connection connect() throws SQLException {
    // A pooler must see each transaction end with auto-commit, to reuse the session.
    return sharesSessions() ? connectWithDriver() : LazyAutoCommit.wrap(connectWithDriver());
  }

  /**
   * Turns auto-commit on for polls, which do not set up a shared session. If it is off by default,
   * MySQL reports it as on, and the driver may send nothing for {@code setAutoCommit}.
   */
  @Override
  void prepareForSharing(Connection connection) throws SQLException {
    PlainStatements.execute(connection, "set autocommit = 1");
  }

  private Connection connectWithDriver() throws SQLException {
    String url = MySqlTls.enforce(settings.url());
    if (url.startsWith(MYSQL)) {
      // DriverManager searches for drivers only once, which may be with a handler's class loader.
      for (Driver driver : ServiceLoader.load(Driver.class, getClass().getClassLoader())) {
        if (driver.acceptsURL(url)) {
          return driver.connect(url, properties());
        }
      }
    }
    // The URL decides on TLS. The driver's own default would refuse a stock MySQL or MariaDB 10.
    // Unlike sslMode, this property cannot override any spelling of the URL's options.
    Properties properties = properties();
    properties.setProperty("useSsl", "false");
    return hosts.connect(
        Configuration.parse(url.replaceFirst("^" + MYSQL, "jdbc:mariadb:"), properties));
  }

  /** Returns the driver properties. Parameters in the URL override them. */
  private Properties properties() throws SQLException {
    Properties properties = credentials();
    String millis = Long.toString(LOGIN_TIMEOUT.toMillis());
    properties.setProperty("connectTimeout", millis);
    properties.setProperty("socketTimeout", millis);
    properties.setProperty("tcpKeepAlive", "true");
    // Make updates report the number of matched rows instead of changed rows, as the other
    // databases do.
    properties.setProperty("useAffectedRows", "false");
    properties.setProperty("useServerPrepStmts", "true");
    properties.setProperty("cachePrepStmts", "true");
    // The driver must not set the session's time zone, because SessionSetup does that.
    properties.setProperty("forceConnectionTimeZoneToSession", "false");
    settings
        .timeZone()
        .id()
        .ifPresent(zone -> {
          properties.setProperty("connectionTimeZone", zone);
          properties.setProperty("preserveInstants", "true");
        });
    return properties;
  }
}
