package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates the settings of database sessions. Stateless. */
public final class SessionSettingsParser {
  public static final String DEFAULT_LOCK_TIMEOUT = "5s";
  public static final String DEFAULT_STATEMENT_TIMEOUT = "30s";
  public static final String DEFAULT_IDLE_TIMEOUT = "60s";

  private SessionSettingsParser() {}

  /**
   * Returns the validated settings.
   *
   * @throws ProgramException if a name is invalid, or a timeout is out of range
   */
  public static SessionSettings parse(
      @Nullable String schema,
      @Nullable String timeZone,
      Duration lockTimeout,
      Duration statementTimeout,
      Duration idleInTransactionTimeout) {
    new Problems()
        .collect(() -> requireValidTimeout("--lock-timeout", lockTimeout))
        .collect(() -> requireValidTimeout("--statement-timeout", statementTimeout))
        .collect(
            () -> requireValidTimeout("--idle-in-transaction-timeout", idleInTransactionTimeout))
        .collect(() -> schema(schema))
        .collect(() -> timeZone(timeZone))
        .throwIfAny();
    return new SessionSettings(
        schema(schema),
        timeZone(timeZone),
        lockTimeout,
        statementTimeout,
        idleInTransactionTimeout,
        SessionMark.random());
  }

  private static Optional<SchemaName> schema(@Nullable String schema) {
    try {
      return Optional.ofNullable(schema).map(SchemaName::new);
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(ErrorCategory.USAGE, "--schema " + invalid.getMessage(), invalid);
    }
  }

  private static SessionTimeZone timeZone(@Nullable String timeZone) {
    if (timeZone == null) {
      return SessionTimeZone.DEFAULT;
    }
    try {
      return timeZone.equals("keep")
          ? SessionTimeZone.KEEP
          : SessionTimeZone.of(ZoneId.of(timeZone));
    } catch (DateTimeException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          "--session-time-zone \""
              + timeZone
              + "\" is not a time zone; write it like +08:00 or Asia/Shanghai, or use keep",
          invalid);
    }
  }

  private static void requireValidTimeout(String option, Duration timeout) {
    if (timeout.toMillis() < 1 || timeout.toMillis() > Integer.MAX_VALUE) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          option + " has to be from 1ms to 24d; for PostgreSQL, 0 means no timeout");
    }
  }
}
