package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * SQL functions that acquire and release the transaction lock of an embedded H2 database, for
 * processes other than the one that has the database file open. The lock lets only one transaction
 * run at a time. Do not rename the SQL functions, this class or its public methods, because H2
 * stores these names in the database. Thread-safe; public only so that H2 can call it.
 */
public final class DoorTurns {
  private static final Map<String, SerialConnections> BY_TOKEN = new ConcurrentHashMap<>();

  private DoorTurns() {}

  static void create(String token, SerialConnections connections, Connection connection)
      throws SQLException {
    BY_TOKEN.put(token, connections);
    try (Statement statement = connection.createStatement()) {
      for (String[] function :
          new String[][] {{"lanekeeper_take_turn", "take"}, {"lanekeeper_end_turn", "end"}}) {
        statement.execute(
            String.format(
                Locale.ROOT,
                "create alias if not exists %s for \"%s.%s\"",
                function[0],
                DoorTurns.class.getName(),
                function[1]));
      }
    }
  }

  static void forget(String token) {
    BY_TOKEN.remove(token);
  }

  /**
   * Acquires the transaction lock. Returns false on timeout, or if the {@link EmbeddedServer}
   * through which the caller is connected has been closed.
   */
  public static boolean take(Connection caller, String token) throws SQLException {
    SerialConnections connections = BY_TOKEN.get(token);
    return connections != null && connections.lockFor(session(caller));
  }

  /** Releases the transaction lock after a commit or rollback. */
  public static boolean end(Connection caller, String token) throws SQLException {
    SerialConnections connections = BY_TOKEN.get(token);
    if (connections != null) {
      connections.unlockFor(session(caller));
    }
    return true;
  }

  private static int session(Connection caller) throws SQLException {
    try (Statement statement = caller.createStatement();
        ResultSet result = statement.executeQuery("select session_id()")) {
      result.next();
      return result.getInt(1);
    }
  }
}
