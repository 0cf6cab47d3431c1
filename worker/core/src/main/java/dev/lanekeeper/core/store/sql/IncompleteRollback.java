package dev.lanekeeper.core.store.sql;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.PlainStatements;
import dev.lanekeeper.common.jdbc.Wrappers;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Detects a rollback that has left changes in tables without transactions, such as those of MyISAM
 * and Aria. MariaDB and MySQL report that only with a warning. The statements run on the driver's
 * own connection, because SQL firewalls such as Druid's refuse them. Stateless.
 */
public final class IncompleteRollback {
  private static final int ER_WARNING_NOT_COMPLETE_ROLLBACK = 1196;

  /** MariaDB keeps its warnings until a statement reads a table, which can be a derived one. */
  private static final String CLEAR_WARNINGS = "do (select 1 from (select 1) one)";

  private record Warning(boolean isError, int code) {}

  private IncompleteRollback() {}

  /**
   * Rolls back a transaction of MariaDB or MySQL, and returns whether changes have remained. The
   * caller must still end the transaction in its pool or framework.
   */
  public static boolean occursInRollbackOf(Connection connection) throws SQLException {
    Connection physical = Wrappers.physical(connection);
    List<Warning> earlier = warnings(physical);
    if (isAmong(earlier)) {
      if (earlier.stream().anyMatch(Warning::isError)) {
        return true; // The server has already rolled back, as after a deadlock.
      }
      // After a rollback to a savepoint, MariaDB also warns about a new temporary table.
      PlainStatements.execute(physical, CLEAR_WARNINGS);
    }
    PlainStatements.execute(physical, "rollback");
    return isAmong(warnings(physical));
  }

  /** Returns whether a rollback to a savepoint, as the last statement, may have left changes. */
  public static boolean isReported(Connection connection) throws SQLException {
    return DatabaseProduct.ofUrl(connection.getMetaData().getURL())
            .equals(Optional.of(DatabaseProduct.MARIADB))
        && isAmong(warnings(Wrappers.physical(connection)));
  }

  private static boolean isAmong(List<Warning> warnings) {
    return warnings.stream().anyMatch(it -> it.code() == ER_WARNING_NOT_COMPLETE_ROLLBACK);
  }

  /** MySQL's driver does not implement {@link Connection#getWarnings}. */
  private static List<Warning> warnings(Connection physical) throws SQLException {
    List<Warning> warnings = new ArrayList<>();
    try (Statement statement = physical.createStatement();
        ResultSet rows = statement.executeQuery("show warnings")) {
      while (rows.next()) {
        warnings.add(new Warning("Error".equals(rows.getString("Level")), rows.getInt("Code")));
      }
    }
    return warnings;
  }
}
