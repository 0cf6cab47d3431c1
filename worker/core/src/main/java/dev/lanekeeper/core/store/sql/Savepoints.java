package dev.lanekeeper.core.store.sql;

import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.Wrappers;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.regex.Pattern;

/**
 * Releases savepoints on the server, also with drivers that skip the call. A savepoint ends with
 * its transaction, so a failed release reveals a handler's commit or rollback. Stateless.
 */
public final class Savepoints {
  private static final Pattern FROM_3_0_TO_3_5_4 =
      Pattern.compile("(3\\.[0-4]|3\\.5\\.[0-4])\\b.*");

  private Savepoints() {}

  /**
   * Releases a savepoint whose name needs no quotes.
   *
   * @throws SQLException if the savepoint does not exist, except on H2
   */
  public static void release(Connection connection, Savepoint savepoint) throws SQLException {
    if (mayIgnoreRelease(connection.getMetaData())) {
      // SQL firewalls such as Druid's refuse this statement.
      PlainStatements.execute(
          Wrappers.physical(connection), "release savepoint " + savepoint.getSavepointName());
    } else {
      connection.releaseSavepoint(savepoint);
    }
  }

  /**
   * MySQL's driver before 8.2 ignores every release, and MariaDB's from 3.0 to 3.5.4 those outside
   * a transaction. Its version 2 must release a savepoint itself, because it may add a number to
   * the name.
   */
  private static boolean mayIgnoreRelease(DatabaseMetaData driver) throws SQLException {
    if (driver.getDriverName().startsWith("MariaDB")) {
      return FROM_3_0_TO_3_5_4.matcher(driver.getDriverVersion()).matches();
    }
    int major = driver.getDriverMajorVersion();
    return driver.getDriverName().startsWith("MySQL")
        && (major < 8 || (major == 8 && driver.getDriverMinorVersion() < 2));
  }
}
