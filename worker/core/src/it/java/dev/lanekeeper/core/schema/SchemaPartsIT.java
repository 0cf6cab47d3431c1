package dev.lanekeeper.core.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.schema.SchemaPart.Kind;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.testing.EachDatabase;
import dev.lanekeeper.testing.TestDatabase;
import dev.lanekeeper.testing.TestDatabases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the lists of schema objects. {@code -Dschema.write=true} regenerates them. */
class SchemaPartsIT {
  private static final Path LISTS = Path.of("src/main/resources/dev/lanekeeper/core/schema");
  private static final Path TABLE_LIST =
      Path.of("../common/src/main/resources/dev/lanekeeper/common/jdbc/tables.txt");

  @ParameterizedTest
  @EachDatabase
  void listMatchesTheMigratedSchema(DatabaseProduct product) throws Exception {
    try (Database database = TestDatabases.open(TestDatabases.newUrl(product));
        Connection connection = database.dataSource().getConnection()) {
      List<String> lines = describeSchema(database, connection);
      assertGenerated(LISTS.resolve(SchemaParts.file(product)), lines);
      assertGenerated(
          TABLE_LIST,
          lines.stream()
              .filter(line -> line.startsWith("TABLE "))
              .map(line -> SchemaPart.parse(line).table())
              .sorted()
              .toList());
    }
  }

  private static void assertGenerated(Path list, List<String> lines) throws IOException {
    if (Boolean.getBoolean("schema.write")) {
      Files.createDirectories(list.getParent());
      Files.write(list, lines);
    }
    assertThat(Files.readAllLines(list))
        .as(
            "regenerate it with: mvn verify -pl worker/core -am -DskipITs -Dtest=SchemaPartsIT"
                + " -Dsurefire.failIfNoSpecifiedTests=false -Dschema.write=true")
        .isEqualTo(lines);
  }

  /** A migration for one database is needed for the others, too. */
  @ParameterizedTest
  @EachDatabase
  void everyDatabaseHasTheSameTablesAndColumns(DatabaseProduct product) {
    assertThat(SchemaParts.ofMigrations(product).parts())
        .containsAll(
            SchemaParts.ofMigrations(DatabaseProduct.H2).parts().stream()
                .filter(part -> part.kind() == Kind.TABLE || part.kind() == Kind.COLUMN)
                .toList());
  }

  private static List<String> describeSchema(Database database, Connection connection)
      throws SQLException {
    List<String> lines = new ArrayList<>();
    new Schema(database)
        .history()
        .checksums()
        .forEach(migration -> lines.add("MIGRATION " + migration));
    String schema = Objects.requireNonNullElse(connection.getSchema(), connection.getCatalog());
    String names = TestDatabase.of(database.product()).namesInSchema();
    try (ResultSet rows = connection.createStatement().executeQuery(names)) {
      while (rows.next()) {
        if (!rows.getString(1).startsWith(Schema.HISTORY)) {
          lines.add("NAME " + rows.getString(1));
        }
      }
    }
    try (ResultSet tables =
        connection
            .getMetaData()
            .getTables(
                connection.getCatalog(),
                connection.getSchema(),
                null,
                new String[] {"TABLE", "BASE TABLE"})) {
      while (tables.next()) {
        String table = tables.getString("TABLE_NAME").toLowerCase(Locale.ROOT);
        if (!table.equals(Schema.HISTORY)) {
          SchemaParts.read(connection, schema, table).stream()
              .map(part ->
                  (part.kind() + " " + part.table() + " " + String.join(" ", part.columns()))
                      .strip())
              .sorted()
              .forEach(lines::add);
        }
      }
    }
    return lines;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drop table attempt | table attempt",
        "alter table inbox drop column body | column inbox.body",
        "alter table inbox drop constraint inbox_pk"
            + " | unique key of inbox (consumer_group, source, event_id)",
        "drop index effect_by_age | index on effect (consumer_group, state, changed_at)",
      })
  void missingSchemaObjectIsReported(String damage, String missing) {
    assertMissing(DatabaseProduct.H2, damage, missing);
    assertMissing(DatabaseProduct.POSTGRESQL, damage, missing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "drop table attempt | table attempt",
        "alter table inbox drop column body | column inbox.body",
        "drop index inbox_key on inbox | unique key of inbox (dedup_key)",
        "drop index effect_by_age on effect | index on effect (consumer_group, state, changed_at)",
      })
  void missingSchemaObjectIsReportedOnMariaDb(String damage, String missing) {
    assertMissing(DatabaseProduct.MARIADB, damage, missing);
  }

  private static void assertMissing(DatabaseProduct product, String damage, String missing) {
    try (Database database = TestDatabases.create(product)) {
      Schema schema = new Schema(database);
      assertThat(schema.missing()).isEmpty();
      database.jdbi().useHandle(handle -> handle.execute(damage));
      assertThat(schema.missing()).as(product.name()).hasToString("[" + missing + "]");
    }
  }
}
