package dev.lanekeeper.testing;

import static java.util.stream.Collectors.joining;

import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.schema.Schema;
import dev.lanekeeper.program.database.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Arrays;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/**
 * The databases of the conformance suite, and what tests have to know about each. A database that
 * is added here is tested like all others.
 */
public enum TestDatabase {
  H2(DatabaseProduct.H2, "H2") {
    private String script = "";
    private byte[] migratedFile = {};

    @Override
    String create(String name) {
      return "jdbc:h2:mem:" + name;
    }

    @Override
    String createIn(Path folder, String name) {
      return "jdbc:h2:file:" + folder.resolve("worker");
    }

    @Override
    synchronized String createMigratedIn(Path folder, String name) {
      String url = createIn(folder, name);
      Path file = folder.resolve("worker.mv.db");
      if (Files.exists(file)) {
        return url;
      }
      try {
        if (migratedFile.length == 0) {
          TestDatabases.open(url).close();
          migratedFile = Files.readAllBytes(file);
        } else {
          Files.createDirectories(folder);
          Files.write(file, migratedFile);
        }
        return url;
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    }

    @Override
    void copySchema(Database database) {
      try (var connection = database.dataSource().getConnection();
          var statement = connection.createStatement()) {
        statement.execute(script());
      } catch (SQLException failure) {
        throw new IllegalStateException(failure);
      }
    }

    // Returns the migrated schema as a SQL script.
    private synchronized String script() {
      if (script.isEmpty()) {
        try (Database migrated = TestDatabases.open(create("migrated"))) {
          script =
              migrated
                  .jdbi()
                  .withHandle(handle ->
                      handle
                          .createQuery("script nopasswords nosettings")
                          .mapTo(String.class)
                          .collect(joining("\n")));
        }
      }
      return script;
    }

    @Override
    public String numbersTo(int last) {
      return "system_range(1, " + last + ")";
    }

    @Override
    public String blockedSessions() {
      return "select 1 from information_schema.sessions where blocker_id is not null";
    }

    @Override
    public String timeZone() {
      return "select setting_value from information_schema.settings where setting_name = 'TIME ZONE'";
    }

    @Override
    public String namesInSchema() {
      return """
      select lower(table_name)
        from information_schema.tables
       where table_schema = current_schema
       order by 1
      """;
    }

    @Override
    public int statementsPerMessage() {
      return 3; // H2 runs in the process, so they cross no network.
    }
  },

  POSTGRESQL(DatabaseProduct.POSTGRESQL, "PostgreSQL") {
    private static final String MIGRATED = "migrated";
    private @Nullable PostgresProcess server;
    private boolean isMigrated;

    @Override
    String create(String name) {
      return create(name, "template1");
    }

    @Override
    synchronized String createToCopy(String name) {
      if (!isMigrated) {
        TestDatabases.open(create(MIGRATED)).close();
        isMigrated = true;
      }
      return create(name, MIGRATED);
    }

    // Does nothing, because the database was created from a migrated template.
    @Override
    void copySchema(Database database) {}

    @Override
    String createWithEncoding(String name, String encoding) {
      return server().createWithEncoding(name, encoding);
    }

    private String create(String name, String template) {
      return server().create(name, template);
    }

    private synchronized PostgresProcess server() {
      PostgresProcess running = server == null ? PostgresProcess.launch() : server;
      server = running;
      return running;
    }

    @Override
    public String numbersTo(int last) {
      return "generate_series(1, " + last + ") as numbers(x)";
    }

    @Override
    public String blockedSessions() {
      return """
      select 1 from pg_stat_activity
       where datname = current_database() and wait_event_type = 'Lock'
      """;
    }

    @Override
    public String timeZone() {
      return "show time zone";
    }

    @Override
    public String namesInSchema() {
      return """
      select relname
        from pg_class
       where relnamespace = current_schema()::regnamespace
       order by relname collate "C"
      """;
    }

    @Override
    public int statementsPerMessage() {
      return 1;
    }
  },

  MARIADB(DatabaseProduct.MARIADB, "MariaDB") {
    private @Nullable MariaDbServer server;

    private synchronized MariaDbServer server() {
      MariaDbServer running = server == null ? MariaDbServer.start() : server;
      server = running;
      return running;
    }

    @Override
    String create(String name) {
      return server().create(name);
    }

    @Override
    String createToCopy(String name) {
      return server().createMigrated(name);
    }

    @Override
    String createMigratedIn(Path folder, String name) {
      return server().createCopy(name);
    }

    // Does nothing, because the database was created with its tables.
    @Override
    void copySchema(Database database) {}

    @Override
    public String numbersTo(int last) {
      return "(with recursive numbers (x) as (select 1 union all select x + 1 from numbers where x < "
          + last
          + ") select x from numbers) numbers";
    }

    @Override
    public String blockedSessions() {
      return "select 1 from information_schema.innodb_trx where trx_state = 'LOCK WAIT'";
    }

    // Changes the SQL mode, because || means OR here, even in a worker's sessions.
    @Override
    void setPipesAsConcat(Handle handle, boolean on) {
      handle.execute(
          on
              ? "set @before = @@sql_mode, sql_mode = concat(@@sql_mode, ',PIPES_AS_CONCAT')"
              : "set sql_mode = @before");
    }

    @Override
    public void analyze(Handle handle) {
      handle.execute("analyze table inbox, message_group, held_message, effect");
    }

    @Override
    public String timeZone() {
      return "select if(@@time_zone = '+00:00', 'UTC', @@time_zone)";
    }

    @Override
    public String namesInSchema() {
      return """
      select table_name
        from information_schema.tables
       where table_schema = database()
       order by table_name
      """;
    }

    @Override
    public int statementsPerMessage() {
      return 1;
    }
  };

  private final DatabaseProduct product;
  private final String title;

  TestDatabase(DatabaseProduct product, String title) {
    this.product = product;
    this.title = title;
  }

  /** Returns the display name. */
  String title() {
    return title;
  }

  public static TestDatabase of(DatabaseProduct product) {
    return Arrays.stream(values())
        .filter(database -> database.product == product)
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("no test database for " + product));
  }

  /** Creates an empty database and returns its JDBC URL. Starts a server if necessary. */
  abstract String create(String name);

  /** Like {@link #create}, but with another encoding than UTF-8. */
  String createWithEncoding(String name, String encoding) {
    throw new UnsupportedOperationException(title + " stores Lanekeeper's texts as Unicode");
  }

  /**
   * Creates a database that persists without open connections. For an embedded database, later
   * calls with the same folder return the same database.
   */
  String createIn(Path folder, String name) {
    return create(name);
  }

  /** Like {@link #createIn}, but with the current schema. */
  String createMigratedIn(Path folder, String name) {
    return createToCopy(name);
  }

  /** Creates a database for {@link #copySchema} and returns its JDBC URL. */
  String createToCopy(String name) {
    return create(name);
  }

  /** Gives a database the current schema, from one that was migrated before. */
  void copySchema(Database database) {
    new Schema(database).migrate();
  }

  /** Returns a table expression with the numbers 1 to {@code last} in column {@code x}. */
  public abstract String numbersTo(int last);

  /** Returns a query with a row for each session that waits for a lock. */
  public abstract String blockedSessions();

  /** Returns a query for the time zone of the session. */
  public abstract String timeZone();

  /** Returns a query for the names that are already taken in the schema, in lower case. */
  public abstract String namesInSchema();

  /** Switches string concatenation with {@code ||} on or off, if it is not the default. */
  void setPipesAsConcat(Handle handle, boolean on) {}

  /** Updates the planner's statistics. */
  public void analyze(Handle handle) {
    handle.execute("analyze");
  }

  /**
   * Returns the number of round trips for a new, in-order message of an existing group. Statements
   * that are sent together count as one.
   */
  public abstract int statementsPerMessage();
}
