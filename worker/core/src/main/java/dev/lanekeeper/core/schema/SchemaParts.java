package dev.lanekeeper.core.schema;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.schema.SchemaPart.Kind;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The expected parts of a schema: its tables, columns, keys and indexes. They are listed in one
 * resource per database product, which a test compares with the migrations. Immutable.
 *
 * @param names the table names, and on PostgreSQL the names of other objects that share a namespace
 *     with tables, such as indexes
 * @param migrations the version and checksum of each migration
 */
record SchemaParts(Set<SchemaPart> parts, Set<String> names, Set<String> migrations) {
  private static final String NAME_PREFIX = "NAME ";
  private static final String MIGRATION_PREFIX = "MIGRATION ";

  /** Returns the parts that the migrations create in an empty database. */
  static SchemaParts ofMigrations(DatabaseProduct product) {
    Set<SchemaPart> parts = new LinkedHashSet<>();
    Set<String> names = new TreeSet<>();
    Set<String> migrations = new TreeSet<>();
    try (InputStream list =
            requireNonNull(SchemaParts.class.getResourceAsStream(file(product)), file(product));
        BufferedReader lines = new BufferedReader(new InputStreamReader(list, UTF_8))) {
      for (String line : lines.lines().toList()) {
        if (line.startsWith(NAME_PREFIX)) {
          names.add(line.substring(NAME_PREFIX.length()));
        } else if (line.startsWith(MIGRATION_PREFIX)) {
          migrations.add(line.substring(MIGRATION_PREFIX.length()));
        } else {
          parts.add(SchemaPart.parse(line));
        }
      }
      return new SchemaParts(parts, names, migrations);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  static String file(DatabaseProduct product) {
    return product.name().toLowerCase(Locale.ROOT) + "-schema.txt";
  }

  /**
   * Returns the parts that a database lacks. A missing table is reported without its columns, keys
   * and indexes.
   */
  List<SchemaPart> missingIn(Connection connection, String schema) throws SQLException {
    List<SchemaPart> missing = new ArrayList<>();
    Map<String, Set<SchemaPart>> expected = new TreeMap<>();
    parts.forEach(
        part -> expected.computeIfAbsent(part.table(), _ -> new LinkedHashSet<>()).add(part));
    for (Map.Entry<String, Set<SchemaPart>> table : expected.entrySet()) {
      Set<SchemaPart> found = read(connection, schema, table.getKey());
      if (found.isEmpty()) {
        missing.add(new SchemaPart(Kind.TABLE, table.getKey(), List.of()));
      } else {
        table.getValue().stream().filter(part -> !found.contains(part)).forEach(missing::add);
      }
    }
    return missing;
  }

  /** Returns the parts of one table; none if it does not exist. */
  static Set<SchemaPart> read(Connection connection, String schema, String table)
      throws SQLException {
    DatabaseMetaData metaData = connection.getMetaData();
    String stored = metaData.storesUpperCaseIdentifiers() ? table.toUpperCase(Locale.ROOT) : table;
    Set<SchemaPart> parts = new LinkedHashSet<>();
    // On MariaDB and MySQL, JDBC calls a schema a catalog.
    String catalog =
        metaData.supportsSchemasInTableDefinitions() ? connection.getCatalog() : schema;
    // getColumns takes LIKE patterns. Their wildcards are not escaped, because that fails in the
    // SQL mode NO_BACKSLASH_ESCAPES. Other tables can therefore match, and are filtered out below.
    try (ResultSet columns =
        metaData.getColumns(catalog, schema.replace('\\', '_'), stored, null)) {
      while (columns.next()) {
        String foundSchema = columns.getString("TABLE_SCHEM");
        if (stored.equals(columns.getString("TABLE_NAME"))
            && (foundSchema == null || foundSchema.equals(schema))) {
          parts.add(new SchemaPart(Kind.COLUMN, table, List.of(name(columns, "COLUMN_NAME"))));
        }
      }
    }
    if (parts.isEmpty()) {
      return parts;
    }
    parts.add(new SchemaPart(Kind.TABLE, table, List.of()));
    Map<String, List<String>> columnsOf = new TreeMap<>();
    Set<String> unique = new TreeSet<>();
    try (ResultSet indexes = metaData.getIndexInfo(catalog, schema, stored, false, true)) {
      while (indexes.next()) {
        if (indexes.getString("INDEX_NAME") != null) {
          String index = name(indexes, "INDEX_NAME");
          columnsOf
              .computeIfAbsent(index, _ -> new ArrayList<>())
              .add(name(indexes, "COLUMN_NAME"));
          if (!indexes.getBoolean("NON_UNIQUE")) {
            unique.add(index);
          }
        }
      }
    }
    columnsOf.forEach((index, columns) ->
        parts.add(new SchemaPart(unique.contains(index) ? Kind.KEY : Kind.INDEX, table, columns)));
    return parts;
  }

  private static String name(ResultSet row, String column) throws SQLException {
    return row.getString(column).toLowerCase(Locale.ROOT);
  }
}
