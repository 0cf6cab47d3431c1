package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.jdbi.v3.core.ConnectionFactory;

/**
 * Provides connections to an embedded database that another process serves. Each connection holds
 * that process's transaction lock until it is closed. That lock lets only one transaction run at a
 * time. Thread-safe.
 */
final class RemoteTransactionLock implements ConnectionFactory {
  private final DataSource pool;
  private final String token;

  /** Creates a factory that authenticates with the token of the {@link EmbeddedServer}. */
  RemoteTransactionLock(DataSource pool, String token) {
    this.pool = pool;
    this.token = token;
  }

  @Override
  public Connection openConnection() throws SQLException {
    Connection connection = pool.getConnection();
    try {
      if (!call(connection, "select lanekeeper_take_turn(?)")) {
        throw SerialConnections.lockTimeoutException();
      }
      return connection;
    } catch (SQLException | RuntimeException failure) {
      connection.close();
      throw failure;
    }
  }

  @Override
  public void closeConnection(Connection connection) throws SQLException {
    try (connection) {
      call(connection, "select lanekeeper_end_turn(?)");
    }
  }

  private boolean call(Connection connection, String function) throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(function)) {
      statement.setString(1, token);
      try (ResultSet result = statement.executeQuery()) {
        return result.next() && result.getBoolean(1);
      }
    }
  }
}
