package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Locale;
import java.util.Properties;

/**
 * Creates connections to MariaDB and MySQL, with sessions that use UTC and have timeouts.
 * Thread-safe.
 *
 * <p>MariaDB's driver also connects to MySQL. A {@code jdbc:mysql:} URL takes MySQL's own driver if
 * that is on the class path; both have the same properties.
 */
final class MariaDbDataSource extends SettingsDataSource {
  private static final String MYSQL = "jdbc:mysql:";

  /** One year, the maximum that the servers accept. */
  private static final Duration NO_LIMIT = Duration.ofDays(365);

  MariaDbDataSource(DatabaseSettings settings) {
    super(settings);
  }

  @Override
  public Connection getConnection() throws SQLException {
    Connection connection = connect();
    try {
      connection.setNetworkTimeout(Runnable::run, (int) settings.socketTimeout().toMillis());
      boolean isMariaDb = connection.getMetaData().getDatabaseProductName().contains("MariaDB");
      try (Statement statement = connection.createStatement()) {
        statement.execute(isMariaDb ? mariaDbSession() : mySqlSession());
      }
      return connection;
    } catch (SQLException | RuntimeException failure) {
      connection.close();
      throw failure;
    }
  }

  private Connection connect() throws SQLException {
    String url = settings.url();
    if (url.startsWith(MYSQL)) {
      for (Driver driver : DriverManager.drivers().toList()) {
        if (driver.acceptsURL(url)) {
          return driver.connect(url, properties());
        }
      }
    }
    return new org.mariadb.jdbc.Driver()
        .connect(url.replaceFirst("^" + MYSQL, "jdbc:mariadb:"), properties());
  }

  /** Returns the driver properties. Parameters in the URL override them. */
  private Properties properties() throws SQLException {
    Properties properties = credentials();
    String millis = Long.toString(LOGIN_TIMEOUT.toMillis());
    properties.setProperty("connectTimeout", millis);
    properties.setProperty("socketTimeout", millis);
    properties.setProperty("tcpKeepAlive", "true");
    // An update counts the rows that it found, changed or not, as on every other database.
    properties.setProperty("useAffectedRows", "false");
    properties.setProperty("useServerPrepStmts", "true");
    properties.setProperty("cachePrepStmts", "true");
    properties.setProperty("connectionTimeZone", "UTC");
    properties.setProperty("forceConnectionTimeZoneToSession", "true");
    properties.setProperty("preserveInstants", "true");
    return properties;
  }

  private String mariaDbSession() {
    return String.format(
        Locale.ROOT,
        "set session innodb_lock_wait_timeout = %1$d, lock_wait_timeout = %1$d,"
            + " max_statement_time = %2$.3f, idle_transaction_timeout = %3$d",
        seconds(settings.lockTimeout()),
        settings.statementTimeout().toMillis() / 1e3,
        settings.idleInTransactionTimeout().isZero()
            ? 0
            : seconds(settings.idleInTransactionTimeout()));
  }

  /**
   * Returns MySQL's session settings. Its statement timeout covers only queries, and its idle
   * timeout also applies between transactions.
   */
  private String mySqlSession() {
    return String.format(
        Locale.ROOT,
        "set session innodb_lock_wait_timeout = %1$d, lock_wait_timeout = %1$d,"
            + " max_execution_time = %2$d, wait_timeout = %3$d"
            + " /*!80000 , information_schema_stats_expiry = 0 */", // Avoids day-old table sizes.
        seconds(settings.lockTimeout()),
        settings.statementTimeout().toMillis(),
        seconds(
            settings.idleInTransactionTimeout().isZero()
                ? NO_LIMIT
                : settings.idleInTransactionTimeout()));
  }

  /** Rounds up to at least one second, because zero means either no limit or no waiting. */
  private static long seconds(Duration time) {
    return Math.max(1, time.plusMillis(999).toSeconds());
  }
}
