package dev.lanekeeper.worker.database;

import static java.util.Objects.requireNonNullElse;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.TreeSet;

/** Reads the table in which Flyway records migrations, without Flyway. Stateless. */
final class SchemaHistory {
  /** The SQLSTATE class for a missing table or a missing privilege. */
  private static final String NOT_READABLE = "42";

  private SchemaHistory() {}

  /**
   * Returns the version and checksum of each applied migration; empty if the table is unreadable.
   */
  static Set<String> migrations(Connection connection) throws SQLException {
    String quote = connection.getMetaData().getIdentifierQuoteString();
    String schema = requireNonNullElse(connection.getSchema(), connection.getCatalog());
    String query =
        "select * from "
            + (quote + schema.replace(quote, quote + quote) + quote)
            + "."
            + (quote + Schema.HISTORY + quote);
    Set<String> migrations = new TreeSet<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        if (rows.getString("type").equals("SQL")) {
          String checksum = rows.getBoolean("success") ? rows.getString("checksum") : "failed";
          migrations.add(rows.getString("version") + " " + checksum);
        }
      }
    } catch (SQLException refusal) {
      if (!String.valueOf(refusal.getSQLState()).startsWith(NOT_READABLE)) {
        throw refusal;
      }
    }
    return migrations;
  }
}
