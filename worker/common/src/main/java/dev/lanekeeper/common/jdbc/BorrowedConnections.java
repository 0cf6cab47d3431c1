package dev.lanekeeper.common.jdbc;

import static dev.lanekeeper.common.jdbc.Proxies.call;
import static dev.lanekeeper.common.jdbc.Proxies.proxy;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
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
  private final Optional<SessionSetup> setup;
  private final Duration socketTimeout;
  private final BooleanSupplier isShared;

  /**
   * Creates a connection factory.
   *
   * @param setup empty to leave the variables of the session as they are
   * @param isShared whether other clients use the same database sessions. If false, the sessions
   *     must already have Lanekeeper's settings, and connections are handed out unchanged
   */
  BorrowedConnections(
      DataSource dataSource,
      Optional<SessionSetup> setup,
      Duration socketTimeout,
      BooleanSupplier isShared) {

    this.dataSource = dataSource;
    this.setup = setup;
    this.socketTimeout = socketTimeout;
    this.isShared = isShared;
  }

  @Override
  public Connection openConnection() throws SQLException {
    Optional<ConnectionKeeper> keeper = ConnectionKeeper.freeFor(this);
    if (keeper.isPresent() && setup.isPresent() && isShared.getAsBoolean()) {
      return keeper.get().lend(this);
    }
    Connection connection = borrow();
    return isShared.getAsBoolean() ? prepare(connection, setup, socketTimeout) : connection;
  }

  /** Borrows a connection that is set up for several transactions. */
  Connection openToKeep() throws SQLException {
    return prepareWith(borrow(), setup.orElseThrow()::keep, socketTimeout);
  }

  /** Sets a connection up until it is closed. Closes it if that fails. */
  static Connection prepare(
      Connection connection, Optional<SessionSetup> setup, Duration socketTimeout)
      throws SQLException {
    return prepareWith(
        connection,
        setup.isPresent() ? setup.get()::borrow : (unchanged, _) -> unchanged,
        socketTimeout);
  }

  private interface Setup {
    Connection apply(Connection connection, ConnectionChanges changes) throws SQLException;
  }

  private static Connection prepareWith(Connection connection, Setup setup, Duration socketTimeout)
      throws SQLException {
    ConnectionChanges changes = new ConnectionChanges(connection);
    try {
      changes.setNetworkTimeout(socketTimeout);
      changes.setAutoCommit(true);
      return restoringOnClose(setup.apply(connection, changes), changes);
    } catch (SQLException | RuntimeException failure) {
      try (connection;
          changes) {
        throw failure;
      }
    }
  }

  private Connection borrow() throws SQLException {
    try {
      return dataSource.getConnection();
    } catch (SQLException failure) {
      throw isShared.getAsBoolean() ? SqlFailures.noConnection(failure) : failure;
    }
  }

  private static Connection restoringOnClose(Connection connection, ConnectionChanges changes) {
    return proxy(
        Connection.class,
        (_, method, arguments) -> {
          if (method.getName().equals("close")) {
            changes.close();
          }
          return call(connection, method, arguments);
        });
  }
}
