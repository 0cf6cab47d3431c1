package dev.lanekeeper.program.database;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.jdbc.SqlFailures;
import java.sql.SQLException;
import org.jspecify.annotations.Nullable;

/** Explains in one line why a database cannot be opened, and what to do. */
public final class DatabaseFailure {
  /** The SQLSTATE class "invalid authorization specification". */
  private static final String INVALID_AUTHORIZATION = "28";

  private DatabaseFailure() {}

  static ProgramException explain(
      DatabaseProduct product, DatabaseSettings settings, Throwable failure) {
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof SQLException refusal) {
        return Connector.of(product)
            .explain(settings, refusal)
            .orElseGet(() -> explain(settings, refusal));
      }
    }
    return unavailable(settings, failure.getMessage(), failure);
  }

  private static ProgramException explain(DatabaseSettings settings, SQLException refusal) {
    if (String.valueOf(refusal.getSQLState()).startsWith(INVALID_AUTHORIZATION)) {
      return new ProgramException(
          ErrorCategory.CONFIGURATION,
          "the database "
              + settings
              + " refuses the user or the password ("
              + SqlFailures.firstLine(refusal.getMessage())
              + "); check --db-user and LANEKEEPER_DB_PASSWORD",
          refusal);
    }
    return unavailable(settings, SqlFailures.reason(refusal).orElse(null), refusal);
  }

  static ProgramException unknownTimeZone(
      DatabaseSettings settings, SQLException refusal, String remedy) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION,
        "the database "
            + settings
            + " does not know the --session-time-zone ("
            + SqlFailures.firstLine(refusal.getMessage())
            + "); use an offset such as +08:00 if the zone has no daylight saving time. Otherwise "
            + remedy,
        refusal);
  }

  /** Returns the error for a URL that no driver accepts. */
  static ProgramException invalidUrl(DatabaseSettings settings, RuntimeException refusal) {
    return new ProgramException(
        ErrorCategory.CONFIGURATION,
        "the database "
            + settings
            + " cannot be opened ("
            + SqlFailures.firstLine(refusal.getMessage())
            + "); correct --db",
        refusal);
  }

  private static ProgramException unavailable(
      DatabaseSettings settings, @Nullable String reason, Throwable failure) {
    return new ProgramException(
        ErrorCategory.UNAVAILABLE,
        "the database "
            + settings
            + " cannot be reached ("
            + SqlFailures.firstLine(reason)
            + "); is it running? check --db",
        failure);
  }
}
