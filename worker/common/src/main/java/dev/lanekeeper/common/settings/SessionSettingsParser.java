package dev.lanekeeper.common.settings;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.jdbc.SchemaName;
import dev.lanekeeper.common.jdbc.SessionMark;
import dev.lanekeeper.common.jdbc.SessionSettings;
import dev.lanekeeper.common.jdbc.SessionTimeZone;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Validates the settings of database sessions. Stateless. */
public final class SessionSettingsParser {

  private SessionSettingsParser() {}

  /**
   * Returns the validated settings.
   *
   * @throws ProgramException if a name is invalid, or a timeout is out of range
   */
  public static SessionSettings parse(Map<Setting<?>, String> given) {
    String schema = given.get(ConnectionSettings.SCHEMA);
    String timeZone = given.get(ConnectionSettings.SESSION_TIME_ZONE);
    new Problems()
        .check(ConnectionSettings.SESSION, given)
        .collect(() -> schema(schema))
        .collect(() -> timeZone(timeZone))
        .throwIfAny();
    return new SessionSettings(
        schema(schema),
        timeZone(timeZone),
        ConnectionSettings.LOCK_TIMEOUT.get(given),
        ConnectionSettings.STATEMENT_TIMEOUT.get(given),
        ConnectionSettings.IDLE_IN_TRANSACTION_TIMEOUT.get(given),
        SessionMark.random());
  }

  private static Optional<SchemaName> schema(@Nullable String schema) {
    try {
      return Optional.ofNullable(schema).map(SchemaName::new);
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(
          ErrorCategory.USAGE,
          Phrase.format("%s %s", ConnectionSettings.SCHEMA, invalid.getMessage()),
          invalid);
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
          Phrase.format(
              "%s \"%s\" is not a time zone; write it like +08:00 or Asia/Shanghai, or use keep",
              ConnectionSettings.SESSION_TIME_ZONE, timeZone),
          invalid);
    }
  }
}
