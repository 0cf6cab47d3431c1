package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SessionTimeZone;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.ServerZone;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.JdbiException;

/**
 * Warns if handlers store other times than a client in the server's time zone does. A zone that the
 * user has named is trusted. So is an application's pool, on which handlers store times as the
 * application does.
 */
record TimeZoneCheck(String name, SqlDatabase database) implements Check {
  @Override
  public List<Finding> examine() {
    SessionTimeZone setting = database.sessionSettings().timeZone();
    if (!database.ownsPool() || (setting.zone().isPresent() && !setting.isDefault())) {
      return List.of();
    }
    try {
      return database.reading().inTransaction(this::examine).stream().toList();
    } catch (JdbiException refused) {
      // An exception would stop the start, although no guarantee depends on these statements.
      return List.of(Finding.notChecked(name, "the time zone: " + ErrorText.brief(refused)));
    }
  }

  private Optional<Finding> examine(Handle handle) {
    Dialect dialect = Dialect.of(database.product());
    Optional<ServerZone> server = dialect.serverZone(handle);
    if (database.sessionSettings().timeZone().isDefault()) {
      return server
          .filter(zone -> !zone.agreesWith(ZoneOffset.UTC))
          .map(zone -> mismatch("handlers run in UTC", zone));
    }
    return server
        .filter(zone -> dialect.shiftsTimes(handle, zone))
        .map(zone ->
            mismatch(
                "with keep, the driver chooses the zone of a handler's times (the JVM has "
                    + ZoneId.systemDefault()
                    + ")",
                zone));
  }

  private Finding mismatch(String handlers, ServerZone zone) {
    return warning(
        handlers
            + ", but the server's time zone is "
            + zone.name()
            + zone.doubt().map(", "::concat).orElse(""),
        "your application can read the times that a handler stores as hours off",
        Phrase.format(
            "set %s %s if your application uses the server's zone, and otherwise name its zone, such as UTC. Stored rows do not change",
            ConnectionSettings.SESSION_TIME_ZONE,
            zone.id()
                .orElse(
                    "to the name of its region (it has daylight saving time, so no offset fits)")));
  }
}
