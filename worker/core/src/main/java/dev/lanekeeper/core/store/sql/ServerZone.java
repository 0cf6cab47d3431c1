package dev.lanekeeper.core.store.sql;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The time zone that a database server gives to its clients by default. Servers and Java name zones
 * differently, so zones are compared by their offsets during one year. Immutable.
 *
 * @param name the zone as the server names it
 * @param offsets the zone's offset at each of some moments
 */
public record ServerZone(String name, Map<Instant, ZoneOffset> offsets) {
  public ServerZone {
    offsets = Map.copyOf(offsets);
  }

  /** Reads the zone of a database with Lanekeeper's own pool; empty for the embedded one. */
  public static Optional<ServerZone> of(SqlDatabase database) {
    Optional<String> hidden = database.hiddenTimeZone();
    return database
        .reading()
        .inTransaction(handle -> Dialect.of(database.product()).serverZone(handle, hidden));
  }

  /**
   * Returns a zone's offsets at intervals of four weeks, given a function that returns one in
   * seconds.
   */
  static Map<Instant, ZoneOffset> offsetsOfAYear(Instant start, ToIntFunction<Instant> seconds) {
    // Clocks change at night, when a local time can be ambiguous.
    Instant noon = start.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(12));
    return Stream.iterate(noon, moment -> moment.plus(Duration.ofDays(28)))
        .limit(13)
        .collect(
            Collectors.toMap(
                moment -> moment, moment -> ZoneOffset.ofTotalSeconds(seconds.applyAsInt(moment))));
  }

  /** Returns whether a zone has the same offsets. */
  public boolean agreesWith(ZoneId zone) {
    return offsets.entrySet().stream()
        .allMatch(offset -> zone.getRules().getOffset(offset.getKey()).equals(offset.getValue()));
  }

  /**
   * Returns an id that both Java and the server know; empty if the offset changes and the name is
   * unknown.
   */
  public Optional<String> id() {
    if (agreesWith(ZoneOffset.UTC)) {
      return Optional.of("UTC");
    }
    return ZoneId.getAvailableZoneIds().stream()
        .filter(id -> id.equalsIgnoreCase(name) && agreesWith(ZoneId.of(id)))
        .findFirst()
        .or(() ->
            offsets.values().stream().filter(this::agreesWith).map(ZoneOffset::getId).findFirst());
  }
}
