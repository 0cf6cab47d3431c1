package dev.lanekeeper.engine.internal.store.sql;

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
  private static final Pattern BEFORE_3_5_5 =
      Pattern.compile("([12]|3\\.[0-4]|3\\.5\\.[0-4])\\b.*");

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
   * MySQL's driver before 8.2 ignores every release, and MariaDB's before 3.5.5 those outside a
   * transaction.
   */
  private static boolean mayIgnoreRelease(DatabaseMetaData driver) throws SQLException {
    if (driver.getDriverName().startsWith("MariaDB")) {
      return BEFORE_3_5_5.matcher(driver.getDriverVersion()).matches();
    }
    int major = driver.getDriverMajorVersion();
    return driver.getDriverName().startsWith("MySQL")
        && (major < 8 || (major == 8 && driver.getDriverMinorVersion() < 2));
  }
}
