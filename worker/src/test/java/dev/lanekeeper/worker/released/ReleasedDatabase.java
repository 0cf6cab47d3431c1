package dev.lanekeeper.worker.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assumptions.assumeThat;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.testing.TestDatabases;
import dev.lanekeeper.testing.TestOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.params.provider.Arguments;
import org.postgresql.PGConnection;

/**
 * The databases and files written by a released version.
 *
 * @param version the name of the version's folder
 */
record ReleasedDatabase(String version) {

  static final ReleasedDatabase SCHEMA_8 = new ReleasedDatabase("0.1.0");

  private static final List<String> VERSIONS =
      List.of(
          "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0", "1.0.0",
          "1.1.0", "1.2.0");

  /**
   * Returns each version from the given one on, with each product. CI gets only the last one, and
   * the first, which passes through all later migrations.
   */
  static Stream<Arguments> since(String first, DatabaseProduct... products) {
    List<String> selected =
        TestOptions.tier() == TestOptions.Tier.CI
            ? List.of(first, VERSIONS.getLast())
            : VERSIONS.subList(VERSIONS.indexOf(first), VERSIONS.size());
    return Stream.of(products).flatMap(product -> on(product, selected));
  }

  /** Returns all versions after {@link #SCHEMA_8} with one product, in CI too. */
  static Stream<Arguments> allOn(DatabaseProduct product) {
    return on(product, VERSIONS);
  }

  private static Stream<Arguments> on(DatabaseProduct product, List<String> versions) {
    return versions.stream().map(version -> Arguments.of(new ReleasedDatabase(version), product));
  }

  /** Returns the URL of a new copy, which no later version has opened yet. */
  String copy(DatabaseProduct product, Path folder) throws IOException, SQLException {
    return switch (product) {
      case H2 -> {
        try (InputStream file = new GZIPInputStream(resource("h2.mv.db.gz"))) {
          Files.copy(file, folder.resolve("released.mv.db"));
        }
        yield "jdbc:h2:file:" + folder.resolve("released");
      }
      case POSTGRESQL -> {
        String url = TestDatabases.newUrl(product);
        restorePostgres(url);
        yield url;
      }
      case MARIADB -> {
        String url = TestDatabases.newUrl(product);
        restoreMariaDb(url);
        yield url;
      }
    };
  }

  InputStream resource(String name) {
    String path = "/released/" + version + "/" + name;
    return requireNonNull(ReleasedDatabase.class.getResourceAsStream(path), path);
  }

  /** Does what psql does with a dump: statements, and rows between COPY and a line with \. */
  private void restorePostgres(String url) throws IOException, SQLException {
    try (BufferedReader dump =
            new BufferedReader(
                new InputStreamReader(new GZIPInputStream(resource("postgresql.sql.gz")), UTF_8));
        Connection connection = DriverManager.getConnection(url)) {
      StringBuilder statements = new StringBuilder();
      for (String line = dump.readLine(); line != null; line = dump.readLine()) {
        if (line.startsWith("COPY ")) {
          execute(connection, statements);
          connection
              .unwrap(PGConnection.class)
              .getCopyAPI()
              .copyIn(line, new StringReader(rows(dump)));
        } else if (!line.startsWith("\\") && !line.contains(" OWNER TO ")) {
          statements.append(line).append('\n');
        }
      }
      execute(connection, statements);
    }
  }

  /**
   * Runs the statements of a dump. Only generated columns, which are computed again, are not UTF-8.
   */
  private void restoreMariaDb(String url) throws IOException, SQLException {
    try (InputStream dump = new GZIPInputStream(resource("mariadb.sql.gz"));
        Connection connection = DriverManager.getConnection(url)) {
      assumeThat(connection.getMetaData().getDatabaseProductName()).isEqualTo("MariaDB");
      for (String statement : new String(dump.readAllBytes(), UTF_8).strip().split(";\n", -1)) {
        execute(connection, new StringBuilder(statement));
      }
    }
  }

  private static void execute(Connection connection, StringBuilder statements) throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(statements.toString());
    }
    statements.setLength(0);
  }

  private static String rows(BufferedReader dump) throws IOException {
    StringBuilder rows = new StringBuilder();
    for (String row = dump.readLine(); !"\\.".equals(row); row = dump.readLine()) {
      rows.append(row).append('\n');
    }
    return rows.toString();
  }
}
