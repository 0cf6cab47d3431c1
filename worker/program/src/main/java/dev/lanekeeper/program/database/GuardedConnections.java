package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.SQLException;
import org.jdbi.v3.core.ConnectionFactory;

/** Opens {@link GuardedConnection}s. Thread-safe. */
record GuardedConnections(ConnectionFactory connections, Connector connector)
    implements ConnectionFactory {
  @Override
  public Connection openConnection() throws SQLException {
    return ConnectionGuard.wrap(connections.openConnection(), connector);
  }

  @Override
  public void closeConnection(Connection connection) throws SQLException {
    connections.closeConnection(connection);
  }
}
