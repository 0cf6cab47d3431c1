package dev.lanekeeper.core.schema;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.sql.Dialect;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.HandleCallback;
import org.jdbi.v3.core.JdbiException;

/**
 * Migrates and checks Lanekeeper's tables, which can share a schema with an application. A schema
 * that a later version of Lanekeeper has migrated is accepted, unless it is marked as incompatible
 * with this version. Thread-safe.
 */
public final class Schema {
  static final String HISTORY = "lanekeeper_schema_history";

  private static final String OLDEST_VERSION = "select oldest_version from schema_compatibility";
  private static final String COUNT_SCHEMAS =
      "select count(*) from information_schema.schemata where schema_name = :schema";

  private final SqlDatabase database;
  private final Dialect dialect;
  private final SchemaFailure failure;

  public Schema(SqlDatabase database) {
    this.database = database;
    this.dialect = Dialect.of(database.product());
    this.failure = new SchemaFailure(database);
  }

  /**
   * Applies the pending migrations, without a time limit.
   *
   * @return how many migrations were applied
   * @throws ProgramException if a migration fails, an applied migration has since been modified, or
   *     a later version has made the schema incompatible. Also thrown, before any change, if the
   *     application uses one of the table names or the user may not create tables
   */
  public int migrate() {
    try {
      return applyPending();
    } catch (ProgramException refused) {
      throw failure.ofMigration(refused);
    }
  }

  private int applyPending() {
    SchemaHistory history = history();
    List<Migration> pending = pendingIn(history);
    if (pending.isEmpty() && !history.hasFailures()) {
      return 0;
    }
    database.reading().useHandle(new MigrationPrecheck(database)::requireRights);
    MigrationScript script = read(this::script);
    try (Handle handle = database.withoutTimeLimits().open()) {
      return new MigrationRunner(handle.getConnection(), script).run(history, pending);
    } catch (SQLException | JdbiException cause) {
      throw failure.explain("the schema cannot be migrated", cause);
    }
  }

  /**
   * Returns the SQL that {@link #migrate} would run, including the statements that record the
   * migrations as applied. Changes nothing.
   *
   * @throws ProgramException if the schema cannot be read, or must not be migrated
   */
  public String pendingSql() {
    SchemaHistory history = history();
    List<Migration> pending = pendingIn(history);
    return pending.isEmpty() && !history.hasFailures()
        ? "-- Lanekeeper: no pending migrations\n"
        : read(this::script).print(history, pending);
  }

  private MigrationScript script(Handle handle) {
    MigrationPrecheck checks = new MigrationPrecheck(database);
    String schema = checks.requireSchema(handle);
    checks.requireFreeNames(handle, schema);
    boolean exists =
        handle.createQuery(COUNT_SCHEMAS).bind("schema", schema).mapTo(int.class).one() > 0;
    return new MigrationScript(
        database.product(),
        database.sessionSettings(),
        schema,
        exists,
        dialect.placeholders(handle));
  }

  /** Returns the number of pending migrations. */
  public int pending() {
    SchemaHistory history = history();
    return isCurrent(history) ? 0 : history.pending(MigrationFiles.read(database.product())).size();
  }

  /**
   * Checks that this program may use the schema.
   *
   * @throws ProgramException if migrations are pending, the schema requires a later version of
   *     Lanekeeper, or an applied migration differs from the packaged one
   */
  public void requireCurrent() {
    SchemaHistory history = history();
    List<Migration> pending = isCurrent(history) ? List.of() : pendingIn(history);
    if (!pending.isEmpty()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "the schema lacks %s, the first is %s; %s",
              CountText.of(pending.size(), "migration"), pending.getFirst(), remedy()));
    }
  }

  /**
   * Returns whether exactly the migrations of this version are applied. Uses the checksums listed
   * in {@link SchemaParts}, so that commands need not scan the jar for migration files.
   */
  private boolean isCurrent(SchemaHistory history) {
    return history.checksums().equals(SchemaParts.ofMigrations(database.product()).migrations());
  }

  /**
   * Returns the pending migrations, and throws if the applied ones are incompatible with this
   * version.
   */
  private List<Migration> pendingIn(SchemaHistory history) {
    List<Migration> known = MigrationFiles.read(database.product());
    Optional<Migration> mismatch = history.firstMismatch(known);
    if (mismatch.isPresent()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          "the schema is not the one that this version needs: migration "
              + mismatch.get()
              + " is missing in "
              + HISTORY
              + ", or has another checksum");
    }
    SchemaVersion own = lastVersion(known);
    history.lastAfter(own).ifPresent(newer -> requireCompatible(own, newer));
    return history.pending(known);
  }

  private Phrase remedy() {
    List<String> elsewhere = otherSchemas();
    return elsewhere.isEmpty()
        ? Phrase.format(
            "start with %s, or run: worker.jar migrate %s URL",
            CoreSettings.MIGRATE.name().on(), CommandOption.DB)
        : Phrase.format(
            "Lanekeeper's tables are in another schema: add %s %s",
            ConnectionSettings.SCHEMA,
            Phrase.join(Phrase.format(" or %s ", ConnectionSettings.SCHEMA), elsewhere));
  }

  private void requireCompatible(SchemaVersion own, SchemaHistory.Applied newer) {
    SchemaVersion oldest =
        read(handle -> handle.createQuery(OLDEST_VERSION).mapTo(String.class).list()).stream()
            .map(SchemaVersion::new)
            .max(Comparator.naturalOrder())
            .orElse(newer.version());
    if (oldest.isAfter(own)) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              "the schema is newer than this program: a newer version applied migration %s;"
                  + " use a version that has migration %s; this version ends at %s",
              newer,
              oldest,
              own));
    }
  }

  /** Returns whether a later version of the program has migrated the schema. */
  public boolean isNewer() {
    SchemaHistory history = history();
    return !isCurrent(history)
        && history.lastAfter(lastVersion(MigrationFiles.read(database.product()))).isPresent();
  }

  private static SchemaVersion lastVersion(List<Migration> migrations) {
    return migrations.getLast().version();
  }

  SchemaHistory history() {
    return read(handle -> {
      Optional<String> schema = name(handle);
      return schema.isEmpty()
          ? SchemaHistory.NONE
          : SchemaHistory.read(handle.getConnection(), database.product(), schema.get());
    });
  }

  /**
   * Returns the tables, columns, keys and indexes that the migrations create but the database
   * lacks.
   */
  public List<SchemaPart> missing() {
    return read(handle ->
        SchemaParts.ofMigrations(database.product())
            .missingIn(handle.getConnection(), name(handle).orElse("")));
  }

  private Optional<String> name(Handle handle) {
    return database.schema().map(SchemaName::name).or(() -> dialect.schema(handle, null));
  }

  private <T> T read(HandleCallback<T, SQLException> query) {
    try {
      return database.reading().withHandle(query);
    } catch (SQLException | JdbiException cause) {
      throw failure.explain("the schema cannot be read", cause);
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
      throw new ProgramException(ErrorCategory.CONFIGURATION, "the schema lacks " + missing);
    }
  }

  /** Returns the other schemas that contain Lanekeeper's tables, as SQL identifiers. */
  public List<String> otherSchemas() {
    String schema = database.schema().map(SchemaName::name).orElse(null);
    return database.reading().withHandle(handle -> dialect.otherSchemas(handle, schema, HISTORY));
  }

  /** Describes the location of the tables for log lines and errors. */
  public String describeLocation() {
    return database.reading().withHandle(dialect::describeLocation);
  }

  /** Returns the names of the tables and other objects that the migrations create. */
  public Set<String> names() {
    return SchemaParts.ofMigrations(database.product()).names();
  }

  /**
   * Returns whether a name in lower case is that of one of Lanekeeper's tables, or shares their
   * namespace.
   */
  public boolean usesName(String name) {
    return name.equals(HISTORY)
        || SchemaParts.ofMigrations(database.product()).names().contains(name);
  }
}
