package dev.lanekeeper.testing;

import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.Proxies;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;

/** Imitates MariaDB's driver before 3.5.5, which ignores savepoints outside a transaction. */
public final class OldMariaDbDriver {
  private OldMariaDbDriver() {}

  public static Connection imitate(Connection connection) throws SQLException {
    DatabaseMetaData actual = connection.getMetaData();
    DatabaseMetaData driver =
        Proxies.proxy(
            DatabaseMetaData.class,
            (proxy, method, arguments) ->
                method.getName().equals("getDriverVersion")
                    ? "3.5.4"
                    : Proxies.call(actual, method, arguments));
    return Proxies.proxy(
        Connection.class,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "getMetaData" -> driver;
              case "rollback", "releaseSavepoint" ->
                  isInTransaction(connection) ? Proxies.call(connection, method, arguments) : null;
              default -> Proxies.call(connection, method, arguments);
            });
  }

  private static boolean isInTransaction(Connection connection) throws SQLException {
    return PlainStatements.query(connection, "select @@in_transaction").equals("1");
  }
}
