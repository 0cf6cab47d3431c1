package dev.lanekeeper.core.schema;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.jdbc.SqlFailures;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.EnvironmentFailure;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains in one line why the schema cannot be read or migrated, and what to do. */
final class SchemaFailure {
  private final SqlDatabase database;
  private final Dialect dialect;

  SchemaFailure(SqlDatabase database) {
    this.database = database;
    this.dialect = Dialect.of(database.product());
  }

  /** Returns an exception whose message starts with {@code summary} and adds the cause. */
  ProgramException explain(String summary, Exception failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof SQLException sql) {
        return explain(summary, sql, failure);
      }
    }
    return new ProgramException(
        ErrorCategory.CONFIGURATION, summary + ": " + firstLine(failure.getMessage()), failure);
  }

  /** Returns the failure of any step of a migration, which needs more rights than a worker does. */
  ProgramException ofMigration(ProgramException failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof SQLException sql && dialect.isPermissionDenied(sql)) {
        return database
            .reading()
            .withHandle(handle -> dialect.migrationGrant(handle, schema()))
            .map(grant ->
                new ProgramException(
                    ErrorCategory.CONFIGURATION,
                    "the database user may not create or change Lanekeeper's tables ("
                        + firstLine(sql.getMessage())
                        + "); as an administrator of the database, run: "
                        + grant,
                    sql))
            .orElse(failure);
      }
    }
    return failure;
  }

  private ProgramException explain(String summary, SQLException sql, Exception failure) {
    Phrase reason = Phrase.format("%s: %s", summary, firstLine(sql.getMessage()));
    Optional<String> grants = dialect.isPermissionDenied(sql) ? grants() : Optional.empty();
    if (grants.isPresent()) {
      return new ProgramException(
          ErrorCategory.CONFIGURATION,
          reason
              + "; this database user lacks a right. To create or change Lanekeeper's tables, a user needs all rights on their schema. To use them, this user needs: "
              + grants.get(),
          failure);
    }
    if (dialect.environmentFailure(sql).equals(Optional.of(EnvironmentFailure.CONTENTION))) {
      reason =
          Phrase.format(
              "%s; run the command again when long transactions have ended, or raise %s",
              reason, ConnectionSettings.LOCK_TIMEOUT);
    }
    boolean unavailable =
        sql.getSQLState() == null
            || SqlFailures.isUnavailable(sql)
            || dialect.environmentFailure(sql).isPresent();
    return new ProgramException(
        unavailable ? ErrorCategory.UNAVAILABLE : ErrorCategory.CONFIGURATION, reason, failure);
  }

  private Optional<String> grants() {
    return database.reading().withHandle(handle -> dialect.grants(handle, schema()));
  }

  private @Nullable String schema() {
    return database.schema().map(SchemaName::name).orElse(null);
  }

  private static String firstLine(@Nullable String message) {
    return String.valueOf(message)
        .lines()
        .filter(line -> !line.isBlank())
        .findFirst()
        .orElse("no reason given");
  }
}
