package dev.lanekeeper.worker.config;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Decision;
import dev.lanekeeper.common.settings.Decision.Choice;
import dev.lanekeeper.core.store.sql.ServerZone;
import dev.lanekeeper.engine.internal.runtime.ApiFailures;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import dev.lanekeeper.worker.handler.ledger.LedgerProvider;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jdbi.v3.core.JdbiException;

/**
 * Asks for the time zone of a handler's SQL, unless everything is in UTC. Offers the zones in
 * sight, and does not guess which of them the application expects. Stateless.
 */
public final class TimeZoneDecision {
  private static final Set<String> BUILT_IN = Set.of(LedgerProvider.NAME, HttpProvider.NAME);
  private static final String QUESTION =
      "In which time zone does your application read the times that the handler stores?";

  private TimeZoneDecision() {}

  /** Returns whether any of the handlers may run SQL of the user's. */
  public static boolean concerns(List<String> handlerNames) {
    return !BUILT_IN.containsAll(handlerNames);
  }

  /** Returns the decision if the JVM's zone alone opens it. */
  public static Optional<Decision> withoutServer() {
    return find(ZoneId.systemDefault(), Optional.empty());
  }

  /** Returns the decision that only the server's zone can open, without contacting the server. */
  public static Optional<Decision> possible() {
    return withoutServer().isPresent()
        ? Optional.empty()
        : Optional.of(
            ask(
                "The database server may not be in UTC. " + QUESTION,
                List.of(choice("In that of the database server:", "REGION/CITY"))));
  }

  /**
   * Asks the server, and returns the decision if it is open.
   *
   * @throws ProgramException if the database is unavailable
   */
  public static Optional<Decision> of(Database database) {
    if (database.isEmbedded() || !database.sessionSettings().timeZone().isDefault()) {
      return Optional.empty();
    }
    try {
      return find(ZoneId.systemDefault(), ServerZone.of(database));
    } catch (JdbiException failure) {
      ProgramException explained = ApiFailures.explain(failure);
      if (explained.category() == ErrorCategory.UNAVAILABLE) {
        throw explained;
      }
      return Optional.of(
          ask(
              QUESTION,
              List.of(
                  choice(
                      "In another zone than UTC. The server does not show its own:",
                      "REGION/CITY"))));
    }
  }

  private static Optional<Decision> find(ZoneId jvm, Optional<ServerZone> server) {
    List<Choice> choices = new ArrayList<>();
    server
        .filter(zone -> !zone.agreesWith(ZoneOffset.UTC))
        .map(zone ->
            choice(
                "In that of the database server, " + zone.name() + ":",
                zone.id().orElse("REGION/CITY")))
        .ifPresent(choices::add);
    String own = idOf(jvm, Instant.now());
    if (!own.equals(ZoneOffset.UTC.getId())
        && (choices.isEmpty() || !server.orElseThrow().agreesWith(jvm))) {
      choices.add(choice("In that of this JVM, " + jvm + ":", own));
    }
    return choices.isEmpty() ? Optional.empty() : Optional.of(ask(QUESTION, choices));
  }

  private static Decision ask(String question, List<Choice> zones) {
    List<Choice> choices = new ArrayList<>(zones);
    choices.add(
        choice("In UTC, in which workers without this setting have stored their times:", "UTC"));
    return new Decision(question, choices);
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
