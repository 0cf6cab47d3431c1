package dev.lanekeeper.worker.database;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.SchemaName;
import dev.lanekeeper.program.output.CountText;
import dev.lanekeeper.worker.store.Dialect;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.MigrationInfoService;
import org.flywaydb.core.api.MigrationState;
import org.flywaydb.core.api.configuration.FluentConfiguration;

/** Migrates and checks Lanekeeper's tables, which can share a schema with an application. */
public final class Schema {
  static final String HISTORY = "lanekeeper_schema_history";

  private static final Set<MigrationState> FUTURE =
      EnumSet.of(MigrationState.FUTURE_SUCCESS, MigrationState.FUTURE_FAILED);

  private final Database database;
  private final Dialect dialect;
  private final SchemaFailure failure;

  public Schema(Database database) {
    this.database = database;
    this.dialect = Dialect.of(database.engine());
    this.failure = new SchemaFailure(database);
  }

  private Flyway flyway(DataSource dataSource) {
    FluentConfiguration configuration =
        Flyway.configure()
            .dataSource(dataSource)
            .locations(database.engine().migrations().toArray(String[]::new))
            .table(HISTORY)
            .placeholders(database.reading().withHandle(dialect::placeholders))
            .validateMigrationNaming(true)
            // Tables that exist before the first migration belong to the application.
            .baselineOnMigrate(true)
            .baselineVersion("0");
    database.schema().map(SchemaName::name).ifPresent(configuration::defaultSchema);
    return configuration.load();
  }

  /**
   * Applies the pending migrations, without a time limit.
   *
   * @return how many migrations were applied
   * @throws ProgramException when the application has a table of the same name, or the user may not
   *     create tables, and then nothing was changed; when a migration fails, or one that was
   *     applied has been changed since, or a later version of the program has migrated it further
   */
  public int migrate() {
    MigrationInfoService state = state();
    requireNotNewer(state);
    if (state.pending().length > 0) {
      new FirstMigration(database).requirePossible();
    }
    try {
      return flyway(database.migrating()).migrate().migrationsExecuted;
    } catch (FlywayException refusal) {
      throw failure.explain("the schema cannot be migrated", refusal);
    }
  }

  /** Returns the number of pending migrations. */
  public int pending() {
    return state().pending().length;
  }

  /**
   * Checks that the schema is what this program needs.
   *
   * @throws ProgramException when it is older, newer or changed by hand
   */
  public void requireCurrent() {
    if (isCurrent()) {
      return;
    }
    MigrationInfoService state = state();
    requireNotNewer(state);
    MigrationInfo[] pending = state.pending();
    if (pending.length > 0) {
      throw new ProgramException(
          ExitCode.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "the schema lacks %s, the first is %s (%s); %s",
              CountText.of(pending.length, "migration"),
              pending[0].getVersion(),
              pending[0].getDescription(),
              remedy()));
    }
    try {
      flyway(database.dataSource()).validate();
    } catch (FlywayException refusal) {
      throw failure.explain("the schema is not the one that this version needs", refusal);
    }
  }

  /**
   * Returns whether exactly the migrations of this program were applied. Every command asks this,
   * and Flyway would need as long for an answer as the rest of a short command.
   */
  private boolean isCurrent() {
    return read(SchemaHistory::migrations)
        .equals(SchemaParts.ofMigrations(database.engine()).migrations());
  }

  private String remedy() {
    List<String> elsewhere = others();
    return elsewhere.isEmpty()
        ? "run: worker.jar migrate --db URL, or start with --migrate"
        : "Lanekeeper's tables are in another schema: add --schema "
            + String.join(" or --schema ", elsewhere);
  }

  /** Throws if the schema has unknown later migrations, which Flyway would ignore. */
  private static void requireNotNewer(MigrationInfoService state) {
    newest(state)
        .ifPresent(
            newer -> {
              throw new ProgramException(
                  ExitCode.CONFIGURATION,
                  String.format(
                      Locale.ROOT,
                      "the schema is newer than this program: a later one has applied migration %s (%s)",
                      newer.getVersion(),
                      newer.getDescription()));
            });
  }

  /** Returns whether a later version of the program has migrated it. */
  public boolean isNewer() {
    return newest(state()).isPresent();
  }

  private static Optional<MigrationInfo> newest(MigrationInfoService state) {
    return Arrays.stream(state.applied())
        .filter(migration -> FUTURE.contains(migration.getState()))
        .reduce((older, newer) -> newer);
  }

  /** Reads Flyway's state. This is slow, because Flyway connects and reads all migrations. */
  private MigrationInfoService state() {
    try {
      return flyway(database.dataSource()).info();
    } catch (FlywayException refusal) {
      throw failure.explain("the schema cannot be read", refusal);
    }
  }

  /** Returns the tables, columns, keys and indexes of the migrations that do not exist. */
  public List<SchemaPart> missing() {
    return read(SchemaParts.ofMigrations(database.engine())::missingIn);
  }

  private interface Reading<T> {
    T of(Connection connection) throws SQLException;
  }

  /** Reads with a connection whose current schema is the one with the tables. */
  private <T> T read(Reading<T> reading) {
    try (Connection connection = database.dataSource().getConnection()) {
      if (connection.getSchema() != null || database.schema().isEmpty()) {
        return reading.of(connection);
      }
      // On MariaDB a schema is a catalog. The pool does not reset it, and handlers depend on it.
      String original = connection.getCatalog();
      connection.setCatalog(database.schema().get().name());
      try {
        return reading.of(connection);
      } finally {
        if (original != null && !original.isEmpty()) {
          connection.setCatalog(original);
        }
      }
    } catch (SQLException refusal) {
      throw failure.explain("the schema cannot be read", refusal);
    }
  }

  /**
   * Checks that every table, column and key is there.
   *
   * @throws ProgramException if one is missing
   */
  public void requireComplete() {
    List<SchemaPart> missing =
        missing().stream().filter(part -> part.kind() != SchemaPart.Kind.INDEX).toList();
    if (!missing.isEmpty()) {
      throw new ProgramException(ExitCode.CONFIGURATION, "the schema lacks " + missing);
    }
  }

  /** Other schemas of the database that have tables of Lanekeeper, as they are named in SQL. */
  public List<String> others() {
    String schema = database.schema().map(SchemaName::name).orElse(null);
    return database.reading().withHandle(handle -> dialect.otherSchemas(handle, schema, HISTORY));
  }

  /** Describes the location of the tables for log lines and errors. */
  public String place() {
    return database.reading().withHandle(dialect::place);
  }
}
