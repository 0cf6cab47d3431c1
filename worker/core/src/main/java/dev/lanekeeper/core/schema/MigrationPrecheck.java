package dev.lanekeeper.core.schema;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.store.sql.Dialect;
import java.util.List;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jspecify.annotations.Nullable;

/** Checks that Lanekeeper's tables can be created in a shared database. Changes nothing. */
final class MigrationPrecheck {
  private final SqlDatabase database;
  private final Dialect dialect;

  MigrationPrecheck(SqlDatabase database) {
    this.database = database;
    this.dialect = Dialect.of(database.product());
  }

  private @Nullable String configuredSchema() {
    return database.schema().map(SchemaName::name).orElse(null);
  }

  /** Returns the schema for the tables, and throws if there is none. */
  String requireSchema(Handle handle) {
    return dialect
        .schema(handle, configuredSchema())
        .orElseThrow(() ->
            new ProgramException(
                ErrorCategory.CONFIGURATION,
                Phrase.format(
                    "the user's search path has no schema that exists and that the user may use; "
                        + "name the schema for Lanekeeper's tables: %s lanekeeper",
                    ConnectionSettings.SCHEMA)));
  }

  /** Throws if the user may not create tables. */
  void requireRights(Handle handle) {
    dialect
        .missingGrant(handle, configuredSchema())
        .ifPresent(statement -> {
          throw new ProgramException(
              ErrorCategory.CONFIGURATION,
              "the database user may not create Lanekeeper's tables; as an administrator of the"
                  + " database, run: "
                  + statement);
        });
  }

  /** Throws if the application uses a name that Lanekeeper needs. */
  void requireFreeNames(Handle handle, String schema) {
    Set<String> names = SchemaParts.ofMigrations(database.product()).names();
    List<String> conflicts =
        handle
            .createQuery(dialect.conflictingNamesQuery())
            .bind("schema", schema)
            .bindList("names", List.copyOf(names))
            .bind("history", Schema.HISTORY)
            .mapTo(String.class)
            .list();
    if (!conflicts.isEmpty()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          Phrase.format(
              "%s already has the %s, and Lanekeeper needs the name; nothing was created. If "
                  + "it belongs to the application, %s",
              database.isEmbedded() ? "the database" : "schema \"" + schema + "\"",
              String.join(", the ", conflicts),
              conflictRemedy()));
    }
  }

  private Phrase conflictRemedy() {
    return switch (database.product()) {
      case H2 -> Phrase.format("name another file with %s", CommandOption.DB);
      case POSTGRESQL ->
          Phrase.format(
              "put Lanekeeper's tables into a schema of their own, here and with every other command: %s lanekeeper",
              ConnectionSettings.SCHEMA);
      case MARIADB ->
          Phrase.format(
              "rename it. Otherwise Lanekeeper's tables need a second database, which every backup and restore must include: %s lanekeeper",
              ConnectionSettings.SCHEMA);
    };
  }
}
