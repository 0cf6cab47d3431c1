package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Sets the {@link SessionMark} with the statement that sets a session's variables. Some servers
 * refuse named locks, as Galera clusters may; sessions then stay unmarked. Thread-safe.
 */
final class MariaDbMarking {

  private static volatile boolean isRefused;

  private MariaDbMarking() {}

  /**
   * Runs a {@code set} statement.
   *
   * @return what must be appended to a later {@code set} statement to remove the mark
   */
  static String setAndMark(Connection connection, String set) throws SQLException {
    if (!isRefused) {
      try {
        PlainStatements.execute(connection, set + ", " + SessionMark.OWN.mariaDbLock());
        return ", " + SessionMark.OWN.mariaDbUnlock();
      } catch (SQLException failure) {
        if (SqlFailures.isConnectionFailure(failure)) {
          throw failure;
        }
      }
    }
    PlainStatements.execute(connection, set);
    isRefused = true;
    return "";
  }
}
