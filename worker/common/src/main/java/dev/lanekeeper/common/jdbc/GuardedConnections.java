package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.jdbi.v3.core.ConnectionFactory;

/**
 * Opens {@link GuardedConnection}s, which can refuse a handler's calls to commit or roll back.
 * Thread-safe.
 */
record GuardedConnections(ConnectionFactory connections, DatabaseProduct product)
    implements ConnectionFactory {
  @Override
  public Connection openConnection() throws SQLException {
    return ConnectionGuard.wrap(connections.openConnection(), product);
  }

  @Override
  public void closeConnection(Connection connection) throws SQLException {
    connections.closeConnection(connection);
  }
}
