package dev.lanekeeper.core.schema;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * The contents of the table that records migrations. It has Flyway's format, because earlier
 * releases of Lanekeeper read and write it with Flyway. Immutable.
 *
 * @param exists whether the table exists
 * @param applied the successful migrations, oldest first
 * @param hasFailures whether an earlier version has left the row of a failed migration
 * @param lastRank the highest value of the primary key, {@code installed_rank}
 */
record SchemaHistory(boolean exists, List<Applied> applied, boolean hasFailures, int lastRank) {
  static final SchemaHistory NONE = new SchemaHistory(false, List.of(), false, 0);

  private static final Set<String> UNKNOWN_TABLE_STATES =
      Set.of("42P01", "42S02", "42S04", "90079");
  private static final int MYSQL_UNKNOWN_DATABASE = 1049;

  /** The row of a successful migration. */
  record Applied(SchemaVersion version, String description, int checksum) {
    boolean matches(Migration migration) {
      return version.equals(migration.version()) && checksum == migration.checksum();
    }

    @Override
    public String toString() {
      return version + " (" + description + ")";
    }
  }

  static SchemaHistory read(Connection connection, DatabaseProduct product, String schema)
      throws SQLException {
    String query = "select * from " + product.quote(schema) + "." + product.quote(Schema.HISTORY);
    List<Applied> applied = new ArrayList<>();
    boolean hasFailures = false;
    int lastRank = 0;
    try (Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        lastRank = Math.max(lastRank, rows.getInt("installed_rank"));
        if (!rows.getBoolean("success")) {
          hasFailures = true;
        } else if (rows.getString("type").equals("SQL")) {
          applied.add(
              new Applied(
                  new SchemaVersion(rows.getString("version")),
                  rows.getString("description"),
                  rows.getInt("checksum")));
        }
      }
    } catch (SQLException failure) {
      if (UNKNOWN_TABLE_STATES.contains(String.valueOf(failure.getSQLState()))
          || failure.getErrorCode() == MYSQL_UNKNOWN_DATABASE) {
        return NONE;
      }
      throw failure;
    }
    applied.sort(Comparator.comparing(Applied::version));
    return new SchemaHistory(true, List.copyOf(applied), hasFailures, lastRank);
  }

  /** Returns the version and checksum of each applied migration. */
  Set<String> checksums() {
    Set<String> checksums = new TreeSet<>();
    applied.forEach(row -> checksums.add(row.version() + " " + row.checksum()));
    return checksums;
  }

  /** Returns those of the given migrations that are not applied. */
  List<Migration> pending(List<Migration> known) {
    return known.stream()
        .filter(migration ->
            applied.stream().noneMatch(row -> row.version().equals(migration.version())))
        .toList();
  }

  /** Returns the last applied migration, if it is later than the given version. */
  Optional<Applied> lastAfter(SchemaVersion version) {
    return applied.stream()
        .filter(row -> row.version().isAfter(version))
        .reduce((_, newer) -> newer);
  }

  /**
   * Returns the first of the given migrations that differs from the applied migration at the same
   * position.
   */
  Optional<Migration> firstMismatch(List<Migration> known) {
    return IntStream.range(0, Math.min(applied.size(), known.size()))
        .filter(i -> !applied.get(i).matches(known.get(i)))
        .mapToObj(known::get)
        .findFirst();
  }
}
