package dev.lanekeeper.core.process.failure;

import dev.lanekeeper.common.Causes;
import dev.lanekeeper.core.config.StoredAdvice;
import java.sql.SQLException;
import java.util.Set;

/**
 * Thrown if one of Lanekeeper's statements fails because a table, column, key or privilege is
 * missing. No message can be processed until this is repaired.
 */
public final class UnusableTablesException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * The SQL state classes of errors that a message can cause: invalid data, constraint violations
   * and exceeded limits.
   */
  private static final Set<String> MESSAGE_ERROR_CLASSES = Set.of("22", "23", "54");

  /** PostgreSQL's state for a table that is missing, or not on the search path. */
  public static final String UNDEFINED_TABLE = "42P01";

  private UnusableTablesException(SQLException cause) {
    super(
        "Lanekeeper's own tables cannot be used: "
            + String.valueOf(cause.getMessage()).lines().findFirst().orElse("")
            + "; see: worker.jar doctor"
            + (UNDEFINED_TABLE.equals(cause.getSQLState()) ? "; " + StoredAdvice.SEARCH_PATH : ""),
        cause);
  }

  /**
   * Converts a failure outside the handler to this exception if it indicates unusable tables.
   * Returns any other failure unchanged.
   */
  public static Throwable explain(Throwable failure) {
    if (new FailureClassifier().classify(failure) != FailureClassifier.Kind.FAILED) {
      return failure;
    }
    for (Throwable cause : Causes.of(failure)) {
      if (cause instanceof SQLException sql
          && sql.getSQLState() != null
          && sql.getSQLState().length() == 5
          && !MESSAGE_ERROR_CLASSES.contains(sql.getSQLState().substring(0, 2))) {
        return new UnusableTablesException(sql);
      }
    }
    return failure;
  }
}
