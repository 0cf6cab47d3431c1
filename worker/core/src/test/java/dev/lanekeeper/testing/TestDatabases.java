package dev.lanekeeper.testing;

import com.zaxxer.hikari.HikariDataSource;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.database.DatabaseSettings;
import dev.lanekeeper.program.database.SessionSharing;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jdbi.v3.core.Jdbi;
import picocli.CommandLine;

/** Real databases for tests, empty and with the current schema. */
public final class TestDatabases {
  private static final AtomicInteger NUMBER = new AtomicInteger();
  private static final Set<String> PREPARED = ConcurrentHashMap.newKeySet();

  private TestDatabases() {}

  /** Creates a database with the current schema. */
  public static Database create(DatabaseProduct product) {
    return open(newUrlToOpen(product));
  }

  /** Opens a database and brings its schema up to date. */
  public static Database open(String url) {
    Database database = Database.open(settings(url));
    // Most tests need one or two connections, and PostgreSQL starts a process for each.
    database.dataSource().getHikariConfigMXBean().setMinimumIdle(1);
    if (PREPARED.remove(url)) {
      TestDatabase.of(database.product()).copySchema(database);
    } else {
      new Schema(database).migrate();
    }
    return database;
  }

  /**
   * Returns the JDBC URL of a new database into which {@link #open} copies the schema. Running all
   * migrations would take longer than most tests.
   */
  static String newUrlToOpen(DatabaseProduct product) {
    String url = TestDatabase.of(product).createToCopy(newName());
    PREPARED.add(url);
    return url;
  }

  /** Creates an empty database and returns its JDBC URL. */
  public static String newUrl(DatabaseProduct product) {
    return TestDatabase.of(product).create(newName());
  }

  /** Creates an empty PostgreSQL database with the given encoding, and returns its JDBC URL. */
  public static String newPostgresUrl(String encoding) {
    return TestDatabase.POSTGRESQL.createWithEncoding(newName(), encoding);
  }

  /** Returns the JDBC URL of a database that persists without open connections. */
  public static String newUrl(DatabaseProduct product, Path folder) {
    return TestDatabase.of(product).createIn(folder, newName());
  }

  /** Like {@link #newUrl(DatabaseProduct, Path)}, but with a copy of the current schema. */
  public static String newMigratedUrl(DatabaseProduct product, Path folder) {
    return TestDatabase.of(product).createMigratedIn(folder, newName());
  }

  /** Returns the first column of a query, which may concatenate with {@code ||} on any database. */
  public static List<String> query(Jdbi jdbi, String sql) {
    try {
      return jdbi.withHandle(handle -> {
        String url = handle.getConnection().getMetaData().getURL();
        TestDatabase database = TestDatabase.of(DatabaseProduct.ofUrl(url).orElseThrow());
        database.setPipesAsConcat(handle, true);
        List<String> rows = handle.createQuery(sql).mapTo(String.class).list();
        database.setPipesAsConcat(handle, false);
        return rows;
      });
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  private static String newName() {
    return "test_" + NUMBER.incrementAndGet();
  }

  /** Returns the settings that a command gets from these options. */
  public static DatabaseSettings withOptions(String url, String... options) {
    return options(url, options).settings(2, Map.of());
  }

  /** Parses the options of a command. */
  public static DatabaseOptions options(String url, String... options) {
    DatabaseOptions parsed = new DatabaseOptions();
    new CommandLine(parsed)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Duration.class, text -> Duration.parse("PT" + text))
        .parseArgs(
            Stream.concat(Stream.of("--db", url), Stream.of(options)).toArray(String[]::new));
    return parsed;
  }

  public static DatabaseSettings settings(String url) {
    return settings(url, 8);
  }

  public static DatabaseSettings settings(String url, int connections) {
    return settings(url, connections, Duration.ofSeconds(5));
  }

  /** Returns settings with the given lock timeout, for tests that wait on a locked row. */
  public static DatabaseSettings settings(String url, Duration lockTimeout) {
    return settings(url, 8, lockTimeout);
  }

  /** Opens a connection outside the pool, which may lack the session settings. */
  public static Connection besidePool(Database database) throws SQLException {
    return database.dataSource().unwrap(HikariDataSource.class).getDataSource().getConnection();
  }

  private static DatabaseSettings settings(String url, int connections, Duration lockTimeout) {
    return new DatabaseSettings(
        url,
        Optional.empty(),
        Optional.empty(),
        Optional::empty,
        connections,
        lockTimeout,
        Duration.ofSeconds(10),
        Duration.ofSeconds(20),
        SessionTimeZone.of(ZoneId.of("UTC")),
        Boolean.getBoolean("session.shared") ? SessionSharing.SHARED : SessionSharing.AUTO);
  }
}
