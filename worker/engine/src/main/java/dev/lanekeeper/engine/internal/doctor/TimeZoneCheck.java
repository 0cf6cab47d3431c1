package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.store.sql.Dialect;
import dev.lanekeeper.core.store.sql.ServerZone;
import java.time.ZoneId;
import java.util.List;
import org.jdbi.v3.core.JdbiException;

/**
 * Warns if, with {@code keep}, handlers store other times than a client in the server's time zone
 * does. An application's pool is trusted, because handlers store times there as the application
 * does.
 */
record TimeZoneCheck(String name, SqlDatabase database) implements Check {
  @Override
  public List<Finding> examine() {
    if (!database.ownsPool() || database.sessionSettings().timeZone().zone().isPresent()) {
      return List.of();
    }
    try {
      return ServerZone.of(database).filter(this::shiftsTimes).map(this::mismatch).stream()
          .toList();
    } catch (JdbiException refused) {
      // An exception would stop the start, although no guarantee depends on these statements.
      return List.of(Finding.notChecked(name, "the time zone: " + ErrorText.brief(refused)));
    }
  }

  private boolean shiftsTimes(ServerZone zone) {
    return database
        .reading()
        .inTransaction(handle -> Dialect.of(database.product()).shiftsTimes(handle, zone));
  }

  private Finding mismatch(ServerZone zone) {
    return warning(
        "with keep, the driver chooses the zone of a handler's times (the JVM has "
            + ZoneId.systemDefault()
            + "), but the server's time zone is "
            + zone.name(),
        "your application can read the times that a handler stores as hours off",
        Phrase.format(
            "set %s %s if your application uses the server's zone, and otherwise name its zone, such as UTC. Stored rows do not change",
            ConnectionSettings.SESSION_TIME_ZONE,
            zone.id()
                .orElse(
                    "to the name of its region (it has daylight saving time, so no offset fits)")));
  }
}
