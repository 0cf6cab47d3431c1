package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.Mqadmin;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.admin.Brokers;
import dev.lanekeeper.core.admin.TopicReader;
import dev.lanekeeper.core.admin.TopicReader.BrokerRetention;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.retention.Retention;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks that events are remembered longer than the brokers keep messages. The brokers' retention
 * is available only through their admin protocol.
 */
record RetentionCheck(CheckContext context) implements Check {
  /**
   * Brokers delete expired messages once a day, at the hour of their {@code deleteWhen} setting.
   */
  private static final Duration DELETION_INTERVAL = Duration.ofDays(1);

  private static final String WHY =
      "the broker deletes messages after this time, and a message can arrive again until then";

  @Override
  public String name() {
    return "retention";
  }

  @Override
  public List<Finding> examine() {
    return List.of(
        context
            .nameServers()
            .map(this::queryBrokers)
            .orElseGet(() ->
                limit().isEmpty()
                    ? ok("events are remembered for ever")
                    : note(
                        "clients cannot read how long the broker keeps messages"
                            + " (fileReservedTime, hours)",
                        WHY,
                        Phrase.format(
                            "%s | grep fileReservedTime; or %s NAMESERVER:9876",
                            Mqadmin.brokerSettings(), CoreSettings.NAME_SERVER))));
  }

  private Optional<Duration> limit() {
    return context.retention().flatMap(Retention::ids);
  }

  private Finding queryBrokers(NameServers nameServers) {
    try {
      return new TopicReader(nameServers, context.topic(), context.consumerGroup())
          .retentionTimes().stream()
              .max(Comparator.comparing(BrokerRetention::time))
              .map(this::evaluate)
              .orElseGet(() -> unknown("no broker has the topic"));
    } catch (IOException failure) {
      if (Brokers.lacksRight(failure)) {
        return BrokerRight.READ_SETTINGS.missingFor(this, WHY);
      }
      return unknown(String.valueOf(failure.getMessage()));
    }
  }

  Finding evaluate(BrokerRetention longest) {
    Duration latest = longest.time().plus(DELETION_INTERVAL);
    long hours = longest.time().toHours();
    boolean outlasts = limit().filter(limit -> limit.compareTo(latest) < 0).isEmpty();
    if (outlasts) {
      return ok(
          String.format(Locale.ROOT, "broker %s keeps messages for %d h", longest.broker(), hours));
    }
    return warning(
        Phrase.format(
            "broker %s keeps messages for %s h, and removes them once a day: longer than %s",
            longest.broker(), hours, CoreSettings.ID_RETENTION),
        "a message without a sequence that is delivered again after its record was deleted is"
            + " applied twice",
        Phrase.format(
            "set %s %sh, or lower the broker's fileReservedTime",
            CoreSettings.ID_RETENTION, latest.toHours()));
  }

  private Finding unknown(String cause) {
    return warning(
        "not known: " + cause,
        WHY,
        Phrase.format("check %s: a NameServer's HOST:9876", CoreSettings.NAME_SERVER));
  }
}
