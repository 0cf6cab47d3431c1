package dev.lanekeeper.core.store.sql;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/** Lets PostgreSQL calculate the offsets of a time zone that it has named. Stateless. */
final class PostgresServerZone {
  private static final String OF_SESSION = "select current_setting('timezone')";
  private static final String SET = "select set_config('timezone', ?, true)";
  private static final String OFFSET = "select date_part('timezone', to_timestamp(?))";

  private PostgresServerZone() {}

  /** Returns the zone. The caller provides a transaction. */
  static ServerZone read(Handle handle, String name, Instant now) {
    // "at time zone" would read some values differently than the setting does, such as 8 and CET.
    String own = handle.select(OF_SESSION).mapTo(String.class).one();
    setZone(handle, name);
    Map<Instant, ZoneOffset> offsets =
        ServerZone.offsetsOfAYear(
            now, moment -> handle.select(OFFSET, moment.getEpochSecond()).mapTo(int.class).one());
    setZone(handle, own);
    return new ServerZone(name, offsets);
  }

  private static void setZone(Handle handle, String name) {
    handle.select(SET, name).mapTo(String.class).one();
  }
}
