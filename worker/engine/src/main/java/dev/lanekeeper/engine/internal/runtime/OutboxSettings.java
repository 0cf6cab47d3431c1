package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.outbox.RelaySettings;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The settings of the relays, which send the messages of an outbox to RocketMQ. Immutable. */
public record OutboxSettings(ConsumerSettings settings) {
  /** The longest time that slow requests make the default claim. */
  private static final Duration MAX_CLAIM_FOR_REQUESTS = Duration.ofSeconds(30);

  public RelaySettings relay(String topic) {
    return relay(topic, Duration.ZERO);
  }

  /** Returns settings whose default claim outlasts a slow send, as on a slow link. */
  public RelaySettings relay(String topic, Duration requestTimeout) {
    Duration forRequests =
        Collections.min(List.of(requestTimeout.multipliedBy(3), MAX_CLAIM_FOR_REQUESTS));
    Duration usual = Collections.max(List.of(settings.get(RelaySettings.RELAY_LEASE), forRequests));
    return RelaySettings.checked(
        topic,
        orderlyTopics().contains(topic) ? QueueSelector.ORDERLY : QueueSelector.PROXY,
        settings.get(RelaySettings.RELAY_BATCH),
        settings.get(RelaySettings.RELAY_POLL),
        settings.values().containsKey(RelaySettings.RELAY_LEASE)
            ? settings.get(RelaySettings.RELAY_LEASE)
            : RelaySettings.defaultClaimDuration(usual, settings.get(RelaySettings.RELAY_POLL)),
        settings.get(RelaySettings.OUTBOX_RETENTION),
        settings.find(RelaySettings.OUTBOX_GROUP_RETENTION),
        Optional.empty());
  }

  private List<String> orderlyTopics() {
    return Stream.of(settings.find(RelaySettings.RELAY_ORDERLY_TOPICS).orElse("").split(",", -1))
        .map(String::strip)
        .filter(topic -> !topic.isEmpty())
        .toList();
  }

  public SendPolicy sendPolicy() {
    return SendPolicy.of(settings.get(RelaySettings.RELAY_IN_FLIGHT));
  }

  /** Checks the topics and all settings, and reports the problems together. */
  public void check(Set<String> topics) {
    settings.checkTypes();
    Problems problems = new Problems();
    topics.forEach(
        topic -> Names.requireTopic(problems, "the relay's topic '" + topic + "'", topic));
    problems.collect(() -> RelaySettings.RELAY_IN_FLIGHT.check(settings.values()));
    orderlyTopics()
        .forEach(topic ->
            Names.requireTopic(problems, Phrase.of(RelaySettings.RELAY_ORDERLY_TOPICS), topic));
    problems.require(
        orderlyTopics().isEmpty() || !settings.mode().usesProxy(),
        Phrase.format(
            "%s needs %s pull, because a proxy chooses the queues itself",
            RelaySettings.RELAY_ORDERLY_TOPICS, CoreSettings.MODE));
    settings.requireClient(problems);
    problems.collect(() -> relay("any")).throwIfAny();
  }
}
