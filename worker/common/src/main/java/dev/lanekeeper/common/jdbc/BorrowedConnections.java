package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.Proxies.call;
import static dev.lanekeeper.common.jdbc.Proxies.proxy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;

/**
 * Borrows connections from a data source, applies Lanekeeper's session settings, and restores the
 * previous settings on close. Connections start in auto-commit mode, because Jdbi would otherwise
 * assume an open transaction and never commit. Thread-safe.
 */
final class BorrowedConnections implements ConnectionFactory {
  private final DataSource dataSource;
  private final SessionSetup setup;
  private final Duration socketTimeout;
  private final BooleanSupplier isShared;
  private final ConnectionWaits waits;

  /**
   * Creates a connection factory.
   *
   * @param isShared whether other clients use the same database sessions. If false, the sessions
   *     must already have Lanekeeper's settings, and connections are handed out unchanged
   */
  BorrowedConnections(
      DataSource dataSource,
      DatabaseProduct product,
      SessionSettings settings,
      BooleanSupplier isShared,
      ConnectionWaits waits) {
    this.waits = waits;
    this.dataSource = dataSource;
    this.setup = SessionSetup.of(product, settings);
    this.socketTimeout = settings.socketTimeout();
    this.isShared = isShared;
  }

  @Override
  public Connection openConnection() throws SQLException {
    Connection connection = borrow();
    if (!isShared.getAsBoolean()) {
      return connection;
    }
    ConnectionChanges changes = new ConnectionChanges(connection);
    try {
      changes.setNetworkTimeout(socketTimeout);
      changes.setAutoCommit(true);
      return restoringOnClose(setup.borrow(connection, changes), changes);
    } catch (SQLException | RuntimeException failure) {
      try (connection;
          changes) {
        throw failure;
      }
    }
  }

  private Connection borrow() throws SQLException {
    waits.began();
    boolean succeeded = false;
    try {
      Connection connection = dataSource.getConnection();
      succeeded = true;
      return connection;
    } catch (SQLException failure) {
      throw isShared.getAsBoolean() ? SqlFailures.noConnection(failure) : failure;
    } finally {
      waits.ended(succeeded);
    }
  }

  private static Connection restoringOnClose(Connection connection, ConnectionChanges changes) {
    return proxy(
        Connection.class,
        (proxy, method, arguments) -> {
          if (method.getName().equals("close")) {
            changes.close();
          }
          return call(connection, method, arguments);
        });
  }
}
