package dev.lanekeeper.program.database;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.settings.Passwords;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Explains in one line why a database cannot be opened, and what to do. */
public final class DatabaseFailure {
  /** The SQLSTATE class "invalid authorization specification". */
  private static final String INVALID_AUTHORIZATION = "28";

  private DatabaseFailure() {}

  /**
   * Returns the server's or the network's error message, which the pool wraps in an unspecific
   * timeout. Returns empty if the failure did not come from a database.
   */
  public static Optional<String> reason(Throwable failure) {
    Optional<String> reason = Optional.empty();
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      String message = cause.getMessage();
      if (message != null && cause instanceof SQLException) {
        reason = Optional.of(firstLine(message));
      } else if (message != null && cause instanceof IOException && reason.isPresent()) {
        return reason.map(text -> text.replaceFirst("\\.$", "") + ": " + firstLine(message));
      }
    }
    return reason;
  }

  static ProgramException explain(Engine engine, DatabaseSettings settings, Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof SQLException refusal) {
        return Connector.of(engine)
            .explain(settings, refusal)
            .orElseGet(() -> explain(settings, refusal));
      }
    }
    return unavailable(settings, failure.getMessage(), failure);
  }

  private static ProgramException explain(DatabaseSettings settings, SQLException refusal) {
    if (String.valueOf(refusal.getSQLState()).startsWith(INVALID_AUTHORIZATION)) {
      return new ProgramException(
          ExitCode.CONFIGURATION,
          "the database "
              + settings
              + " refuses the user or the password ("
              + firstLine(refusal.getMessage())
              + "); check --db-user and LANEKEEPER_DB_PASSWORD",
          refusal);
    }
    return unavailable(settings, reason(refusal).orElse(null), refusal);
  }

  static ProgramException unknownTimeZone(DatabaseSettings settings, SQLException refusal) {
    return new ProgramException(
        ExitCode.CONFIGURATION,
        "the database "
            + settings
            + " does not know the --session-time-zone ("
            + firstLine(refusal.getMessage())
            + "); use an offset such as +08:00, or keep",
        refusal);
  }

  /** Returns the error for a URL that no driver accepts. */
  static ProgramException invalidUrl(DatabaseSettings settings, RuntimeException refusal) {
    return new ProgramException(
        ExitCode.CONFIGURATION,
        "the database "
            + settings
            + " cannot be opened ("
            + firstLine(refusal.getMessage())
            + "); correct --db",
        refusal);
  }

  private static ProgramException unavailable(
      DatabaseSettings settings, @Nullable String reason, Throwable failure) {
    return new ProgramException(
        ExitCode.UNAVAILABLE,
        "the database "
            + settings
            + " cannot be reached ("
            + firstLine(reason)
            + "); is it running? check --db",
        failure);
  }

  /** Returns the first line with passwords masked, because drivers include the URL in messages. */
  private static String firstLine(@Nullable String reason) {
    return reason == null
        ? "no reason given"
        : Passwords.masked(reason.lines().findFirst().orElse(reason));
  }
}
