package dev.lanekeeper.program.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.zone.ZoneRules;
import java.util.List;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Works around time zone names that PostgreSQL does not know. The driver always sends the JVM's
 * default zone, and the server refuses the connection if the name is not in its own list. For
 * example, {@code Europe/Kyiv} was {@code Europe/Kiev} until 2022. Thread-safe.
 */
final class MachineTimeZone {
  private static final Logger log = LoggerFactory.getLogger(MachineTimeZone.class);
  private static final String INVALID_PARAMETER_VALUE = "22023";

  private MachineTimeZone() {}

  /** Connects to the server. */
  interface Login {
    Connection connect() throws SQLException;
  }

  /**
   * Connects. If the server does not know the time zone, changes the JVM's default to an alias of
   * it, or to UTC if no alias works.
   */
  static Connection connect(Login login) throws SQLException {
    try {
      return login.connect();
    } catch (SQLException refusal) {
      if (!isUnknownTimeZone(refusal)) {
        throw refusal;
      }
      return connectWithAlias(login, refusal);
    }
  }

  static boolean isUnknownTimeZone(SQLException refusal) {
    return INVALID_PARAMETER_VALUE.equals(refusal.getSQLState())
        && String.valueOf(refusal.getMessage()).contains("TimeZone");
  }

  private static synchronized Connection connectWithAlias(Login login, SQLException refusal)
      throws SQLException {
    TimeZone machine = TimeZone.getDefault();
    SQLException last = refusal;
    for (String name : names(machine)) {
      TimeZone.setDefault(TimeZone.getTimeZone(name));
      try {
        Connection connection = login.connect();
        if (!name.equals(machine.getID())) {
          log.warn(
              "PostgreSQL does not know the time zone {} of this machine; this process and its handlers use {}",
              machine.getID(),
              name);
        }
        return connection;
      } catch (SQLException retryFailure) {
        last = retryFailure;
        if (!isUnknownTimeZone(retryFailure)) {
          break;
        }
      }
    }
    TimeZone.setDefault(machine);
    throw last;
  }

  /**
   * Returns the time zone names to try. The JVM's current default is first, because another thread
   * may just have changed it to a name that works.
   */
  private static List<String> names(TimeZone zone) {
    ZoneRules rules = zone.toZoneId().getRules();
    Stream<String> others =
        ZoneId.getAvailableZoneIds().stream()
            .filter(id -> ZoneId.of(id).getRules().equals(rules))
            .sorted();
    return Stream.of(Stream.of(zone.getID()), others, Stream.of("UTC"))
        .flatMap(names -> names)
        .distinct()
        .toList();
  }
}
