package dev.lanekeeper.common.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Locale;
import java.util.regex.Pattern;

/** The compatibility modes of an application's H2 in which Lanekeeper's statements can run. */
enum H2Mode {
  POSTGRESQL,
  MYSQL;

  private static final String QUERY =
      "select setting_value from information_schema.settings where setting_name = 'MODE'";

  /** Unlike MySQL, H2 lets {@code insert ignore} suppress only duplicate keys. */
  private static final Pattern IF_ABSENT =
      Pattern.compile("\\binsert into\\b(.*?)\\bon conflict do nothing\\b", Pattern.DOTALL);

  /**
   * Returns the mode of a database.
   *
   * @throws IllegalArgumentException if it is not supported
   */
  static H2Mode of(Connection connection) throws SQLException {
    return switch (PlainStatements.query(connection, QUERY).toLowerCase(Locale.ROOT)) {
      case "postgresql" -> POSTGRESQL;
      case "mysql", "mariadb" -> MYSQL;
      default ->
          throw new IllegalArgumentException(
              "H2 needs a compatibility mode; add ;MODE=PostgreSQL or ;MODE=MySQL to its JDBC URL");
    };
  }

  String translate(String sql) {
    return switch (this) {
      case POSTGRESQL -> sql;
      case MYSQL -> IF_ABSENT.matcher(sql).replaceAll("insert ignore into$1");
    };
  }
}
