package dev.lanekeeper.program.database;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionSetup;
import dev.lanekeeper.common.jdbc.SqlFailures;
import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates server connections from {@link DatabaseSettings}, reading the password each time.
 * Implementations are thread-safe.
 */
abstract class SettingsDataSource implements DataSource {

  private static final Logger log = LoggerFactory.getLogger(SettingsDataSource.class);

  /**
   * The timeout for connecting and logging in. It is needed because a server that drops packets
   * never responds.
   */
  static final Duration LOGIN_TIMEOUT = Duration.ofSeconds(5);

  /** Long enough for a pool to take hundreds of connections, at 30 a second. */
  private static final Duration SPARE_TIMEOUT = Duration.ofSeconds(10);

  final DatabaseSettings settings;

  private final SessionSetup setup;
  private final ParallelLogins logins =
      new ParallelLogins(this::logIn, SPARE_TIMEOUT, System::nanoTime);
  private final AtomicBoolean areCredentialsAccepted = new AtomicBoolean();
  private volatile boolean shared;

  SettingsDataSource(DatabaseProduct product, DatabaseSettings settings) {
    this.settings = settings;
    this.setup = SessionSetup.of(product, settings.session());
    this.shared = settings.sharing() == SessionSharing.SHARED;
  }

  /** Opens a connection without changing its session. */
  abstract Connection connect() throws SQLException;

  /**
   * Returns whether a connection pooler, such as PgBouncer, is known to be between the connection
   * and the server.
   */
  boolean detectPooler(Connection connection) throws SQLException {
    return false;
  }

  /**
   * Prepares a connection whose session other clients use too. The driver must store no state
   * there, such as prepared statements.
   */
  void prepareForSharing(Connection connection) throws SQLException {}

  /** Lets the server end a session of this program alone, if its connection dies silently. */
  void enableServerKeepAlive(Connection connection) throws SQLException {}

  /**
   * Returns whether sessions may be shared with other clients, either as configured or because a
   * pooler has been detected.
   */
  final boolean sharesSessions() {
    return shared;
  }

  final ParallelLogins logins() {
    return logins;
  }

  @Override
  public final Connection getConnection() throws SQLException {
    return logins.next();
  }

  private Connection logIn() throws SQLException {
    Connection connection = connectOrWarn();
    try {
      connection.setNetworkTimeout(
          Runnable::run, (int) settings.session().socketTimeout().toMillis());
      // Check each new connection, because after a failover the same address can lead to a pooler.
      if (!shared && settings.sharing() == SessionSharing.AUTO && detectPooler(connection)) {
        shared = true;
      }
      if (shared) {
        prepareForSharing(connection);
      } else {
        setup.initialize(connection);
        enableServerKeepAlive(connection);
      }
      return connection;
    } catch (SQLException | RuntimeException failure) {
      connection.close();
      throw failure;
    }
  }

  /** Warns once if credentials stop working. The open connections would hide that for a while. */
  private Connection connectOrWarn() throws SQLException {
    try {
      Connection connection = connect();
      areCredentialsAccepted.set(true);
      return connection;
    } catch (SQLException failure) {
      if (SqlFailures.isWrongCredentials(failure) && areCredentialsAccepted.getAndSet(false)) {
        log.warn(
            "the database now refuses the user or the password, so only the open connections work,"
                + " for at most 30 minutes. Put the new password into the file of"
                + " LANEKEEPER_DB_PASSWORD_FILE, or restart with it: {}",
            SqlFailures.firstLine(failure.getMessage()));
      }
      throw failure;
    }
  }

  /** Returns the user and password as driver properties. */
  Properties credentials() throws SQLException {
    Properties properties = new Properties();
    settings.user().ifPresent(user -> properties.setProperty("user", user));
    try {
      settings.password().get().ifPresent(text -> properties.setProperty("password", text));
    } catch (ProgramException unreadable) {
      // The password file can be briefly unreadable while the secret is rotated. Report this as a
      // connection failure (SQLSTATE 08001), so that connecting is retried.
      throw new SQLNonTransientConnectionException(unreadable.getMessage(), "08001", unreadable);
    }
    return properties;
  }

  @Override
  public Connection getConnection(String username, String password) throws SQLException {
    throw new SQLFeatureNotSupportedException("the settings name the user");
  }

  @Override
  public void setLoginTimeout(int seconds) {
    // The pool's login timeout is ignored, because it would limit the total time for all servers of
    // a multi-host URL.
  }

  @Override
  public int getLoginTimeout() {
    return (int) LOGIN_TIMEOUT.toSeconds();
  }

  @Override
  public PrintWriter getLogWriter() throws SQLException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public void setLogWriter(PrintWriter out) throws SQLException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public java.util.logging.Logger getParentLogger() throws SQLFeatureNotSupportedException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public <T> T unwrap(Class<T> type) throws SQLException {
    throw new SQLFeatureNotSupportedException();
  }

  @Override
  public boolean isWrapperFor(Class<?> type) {
    return false;
  }
}
