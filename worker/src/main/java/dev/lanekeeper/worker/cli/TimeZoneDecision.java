package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Decision;
import dev.lanekeeper.common.settings.Decision.Choice;
import dev.lanekeeper.core.store.sql.ServerZone;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Asks for the time zone of a handler's SQL, unless everything is in UTC. Offers the zones in
 * sight, and does not guess which of them the application expects. Stateless.
 */
final class TimeZoneDecision {
  private TimeZoneDecision() {}

  /**
   * Returns the decision, if it is open.
   *
   * @param server empty if the server was not asked
   */
  static Optional<Decision> find(ZoneId jvm, Optional<ServerZone> server, Instant now) {
    List<Choice> choices = new ArrayList<>();
    server
        .filter(zone -> !zone.agreesWith(ZoneOffset.UTC))
        .map(zone ->
            choice(
                "In that of the database server, " + zone.name() + ":",
                zone.id().orElse("REGION/CITY")))
        .ifPresent(choices::add);
    String own = idOf(jvm, now);
    if (!own.equals(ZoneOffset.UTC.getId())
        && (choices.isEmpty() || !server.orElseThrow().agreesWith(jvm))) {
      choices.add(choice("In that of this JVM, " + jvm + ":", own));
    }
    return choices.isEmpty() ? Optional.empty() : Optional.of(ask(choices));
  }

  /** Returns the decision for a server that refuses to show its zone. */
  static Decision ofUnknownServer() {
    return ask(
        List.of(
            choice("In another zone than UTC. The server does not show its own:", "REGION/CITY")));
  }

  private static Decision ask(List<Choice> zones) {
    List<Choice> choices = new ArrayList<>(zones);
    choices.add(
        choice("In UTC, in which workers without this setting have stored their times:", "UTC"));
    return new Decision(
        "In which time zone does your application read the times that the handler stores?",
        choices);
  }

  /** Prefers an offset, because MariaDB and MySQL know names only with their time zone tables. */
  private static String idOf(ZoneId zone, Instant now) {
    ZoneRules rules = zone.getRules();
    return rules.nextTransition(now) == null ? rules.getOffset(now).getId() : zone.getId();
  }

  private static Choice choice(String meaning, String zone) {
    return new Choice(meaning, ConnectionSettings.SESSION_TIME_ZONE.key(), zone);
  }
}
