package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Applies {@link SessionSettings} and {@code READ COMMITTED} to the sessions of one kind of
 * database. Implementations are thread-safe.
 */
public sealed interface SessionSetup
    permits H2SessionSetup, MariaDbSessionSetup, PostgresSessionSetup {
  static SessionSetup of(DatabaseProduct product, SessionSettings settings) {
    return switch (product) {
      case H2 -> new H2SessionSetup(settings);
      case POSTGRESQL -> new PostgresSessionSetup(settings);
      case MARIADB -> new MariaDbSessionSetup(settings);
    };
  }

  /** Applies the settings permanently to a session that only Lanekeeper uses. */
  void initialize(Connection connection) throws SQLException;

  /**
   * Applies the settings temporarily to a session that other clients use too.
   *
   * @param changes records how to undo each change
   * @return the connection on which statements run with the settings
   */
  Connection borrow(Connection connection, ConnectionChanges changes) throws SQLException;

  /** Does the same for several transactions. It may cost more once, and less for each of them. */
  default Connection keep(Connection connection, ConnectionChanges changes) throws SQLException {
    return borrow(connection, changes);
  }
}
