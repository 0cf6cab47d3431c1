package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects a server of MariaDB or MySQL whose sessions begin without auto-commit. MySQL reports
 * auto-commit for such a session, until a statement turns it on. A driver that relies on this
 * report sends nothing for {@code setAutoCommit(true)}, and single statements then stay
 * uncommitted. Stateless.
 */
final class AutoCommitDefault {
  private static final Logger log = LoggerFactory.getLogger(AutoCommitDefault.class);

  private AutoCommitDefault() {}

  /** Returns whether the default is off. Warns if the application's driver has not noticed that. */
  static boolean isOff(Connection connection) throws SQLException {
    if (!isOff(connection, "@@global.autocommit")) {
      return false;
    }
    if (connection.getAutoCommit() && isOff(connection, "@@session.autocommit")) {
      log.warn(
          "the server has autocommit=0, but the driver of the application's pool reports"
              + " auto-commit. Lanekeeper corrects the sessions that it borrows, but the"
              + " application's transactions and statements can fail or stay uncommitted on the"
              + " others. Add sessionVariables=autocommit=1 to the pool's URL");
    }
    return true;
  }

  private static boolean isOff(Connection connection, String variable) throws SQLException {
    return PlainStatements.query(connection, "select " + variable).equals("0");
  }
}
