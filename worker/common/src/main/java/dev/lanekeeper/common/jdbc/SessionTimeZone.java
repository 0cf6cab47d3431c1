package dev.lanekeeper.common.jdbc;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * The time zone in which the statements of handlers run. Lanekeeper's own timestamps do not depend
 * on it. Immutable.
 *
 * @param zone the zone; empty to keep the zone that the session has
 * @param isDefault whether the user left the time zone setting unset
 */
public record SessionTimeZone(Optional<ZoneId> zone, boolean isDefault) {
  public static final SessionTimeZone DEFAULT =
      new SessionTimeZone(Optional.of(ZoneOffset.UTC), true);
  public static final SessionTimeZone KEEP = new SessionTimeZone(Optional.empty(), false);

  public static SessionTimeZone of(ZoneId zone) {
    return new SessionTimeZone(Optional.of(zone.normalized()), false);
  }

  /**
   * Returns the zone id: {@code UTC}, an offset such as {@code +08:00}, or a region name. The id
   * never contains a quote, so it is safe in an SQL literal.
   */
  public Optional<String> id() {
    return zone.map(id -> id.equals(ZoneOffset.UTC) ? "UTC" : id.getId());
  }
}
