package dev.lanekeeper.worker.cli;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.Tls;
import dev.lanekeeper.common.broker.TlsDecision;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.common.settings.ConnectionSettings;
import dev.lanekeeper.common.settings.Decision;
import dev.lanekeeper.common.settings.Decision.Choice;
import dev.lanekeeper.common.settings.OpenDecisions;
import dev.lanekeeper.common.settings.SettingLine;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.OnUnknownEffect;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.runtime.EngineDecisions;
import dev.lanekeeper.program.broker.BrokerOptions;
import dev.lanekeeper.program.database.Database;
import dev.lanekeeper.program.database.DatabaseOptions;
import dev.lanekeeper.program.settings.Settings;
import dev.lanekeeper.worker.config.TimeZoneDecision;
import dev.lanekeeper.worker.config.TopicSettings;
import dev.lanekeeper.worker.handler.http.HttpProvider;
import dev.lanekeeper.worker.handler.ledger.LedgerProvider;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Finds the open decisions of {@code worker.jar}, for {@code run}, {@code doctor} and {@code config
 * check}. Immutable.
 *
 * @param command a command with the options of {@code run}
 * @param topics the topics whose handlers {@code worker.jar} runs
 */
record WorkerDecisions(
    CommandSpec command,
    Optional<Settings> source,
    List<TopicSettings> topics,
    BrokerOptions broker,
    DatabaseOptions database) {
  private static final String HANDLER = "handler";
  private static final String SAMPLE_TOPIC = "ledger";

  /** Returns the decisions that the settings alone leave open. */
  OpenDecisions withoutServers() {
    return list(Optional.empty(), timeZoneWithoutServer());
  }

  /**
   * Returns all open decisions, and contacts the servers on which they depend.
   *
   * @throws ProgramException if the database is needed and fails, unless other decisions are open
   */
  OpenDecisions withServers() {
    Optional<Decision> tls = EngineDecisions.tls(connections());
    try {
      return list(tls, timeZoneWithServer());
    } catch (ProgramException databaseFailure) {
      OpenDecisions others = list(tls, timeZoneWithoutServer());
      if (others.isEmpty()) {
        throw databaseFailure;
      }
      return others;
    }
  }

  /** Returns a warning with the decisions of which only a server can show whether they are open. */
  Optional<String> warningAboutServers() {
    List<Decision> possible =
        Stream.concat(
                connections().flatMap(tls -> TlsDecision.possible(tls).stream()).limit(1),
                needsTimeZone() ? TimeZoneDecision.possible().stream() : Stream.empty())
            .toList();
    return possible.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these questions depend on your servers, which only 'doctor' and the start contact."
                + " If they apply, "
                + new OpenDecisions(possible, line()).instructions());
  }

  private OpenDecisions list(Optional<Decision> tls, Optional<Decision> timeZone) {
    return new OpenDecisions(
        Stream.of(
                ofTopics(this::lacksHandler, HANDLER, WorkerDecisions::handler),
                tls.stream(),
                EngineDecisions.nameServer(common(), broker.endpoints()).stream(),
                timeZone.stream(),
                ofTopics(
                    WorkerDecisions::lacksEffectPolicy,
                    CoreSettings.ON_UNKNOWN_EFFECT.key(),
                    WorkerDecisions::unknownEffect),
                EngineDecisions.backup(common(), database::mariaDbDatabase).stream())
            .flatMap(Function.identity())
            .toList(),
        line());
  }

  private SettingLine line() {
    return source.filter(Settings::hasFile).isPresent()
        ? SettingLine.FILE
        : SettingLine.COMMAND_LINE;
  }

  private ConsumerSettings common() {
    return TopicSettings.common(command);
  }

  private Stream<Tls> connections() {
    return EngineDecisions.connections(common(), broker.protection()).stream();
  }

  /** Asks once if all topics are undecided. Otherwise a common answer would change the others. */
  private Stream<Decision> ofTopics(
      Predicate<TopicSettings> isOpen, String key, BiFunction<String, String, Decision> ask) {
    List<String> open = topics.stream().filter(isOpen).map(TopicSettings::topic).toList();
    return !open.isEmpty() && open.size() == topics.size()
        ? Stream.of(ask.apply(String.join(", ", open), key))
        : open.stream().map(topic -> ask.apply(topic, "topics." + topic + "." + key));
  }

  private boolean lacksHandler(TopicSettings topic) {
    return !topic.topic().equals(SAMPLE_TOPIC) && !namesHandler(command, source, topic);
  }

  /** Returns whether the user has chosen the handler of a topic. */
  static boolean namesHandler(CommandSpec command, Optional<Settings> source, TopicSettings topic) {
    return Settings.isGiven(command.findOption("--" + HANDLER))
        || source
            .filter(file -> !file.ofTopic(topic.topic()).getOrDefault(HANDLER, "").isEmpty())
            .isPresent();
  }

  private static Decision handler(String topic, String key) {
    return new Decision(
        "Which handler processes the messages of " + topic + "?",
        new Choice("Your own source file, class or provider:", key, "Shop.java"),
        new Choice("The sample, which books the records of ledgers:", key, LedgerProvider.NAME));
  }

  private static boolean lacksEffectPolicy(TopicSettings topic) {
    return topic.handlerNames().contains(HttpProvider.NAME)
        && topic.settings().get(CoreSettings.ON_UNKNOWN_EFFECT) == OnUnknownEffect.AUTO;
  }

  private static Decision unknownEffect(String topic, String key) {
    return new Decision(
        "After a timeout or a 500, the HTTP endpoint may have booked the request. May a message of "
            + topic
            + " be sent again?",
        new Choice(
            "Yes, the endpoint books each Idempotency-Key once. Other handlers of the topic then repeat their calls too:",
            key,
            "again"),
        new Choice("No, park its group until an operator decides:", key, "park"));
  }

  /** A handler that is not chosen yet is probably the user's own. */
  private boolean needsTimeZone() {
    return !common().values().containsKey(ConnectionSettings.SESSION_TIME_ZONE)
        && DatabaseProduct.ofUrl(database.url()).isPresent()
        && !database.isEmbedded()
        && topics.stream()
            .anyMatch(
                topic -> lacksHandler(topic) || TimeZoneDecision.concerns(topic.handlerNames()));
  }

  private Optional<Decision> timeZoneWithoutServer() {
    return needsTimeZone() ? TimeZoneDecision.withoutServer() : Optional.empty();
  }

  private Optional<Decision> timeZoneWithServer() {
    if (!needsTimeZone()) {
      return Optional.empty();
    }
    try (Database open = Database.open(database.settings(1, System.getenv()))) {
      return TimeZoneDecision.of(open);
    }
  }
}
