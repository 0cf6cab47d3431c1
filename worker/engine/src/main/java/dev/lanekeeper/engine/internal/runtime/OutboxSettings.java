package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.broker.Names;
import dev.lanekeeper.common.send.QueueSelector;
import dev.lanekeeper.common.send.SendPolicy;
import dev.lanekeeper.common.settings.Problems;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.EngineSetting;
import dev.lanekeeper.outbox.RelaySettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The settings of the relays, which send the messages of an outbox to RocketMQ. Immutable. */
public record OutboxSettings(ConsumerSettings settings) {
  public RelaySettings relay(String topic) {
    return RelaySettings.checked(
        "--relay-",
        topic,
        orderlyTopics().contains(topic) ? QueueSelector.ORDERLY : QueueSelector.PROXY,
        settings.get(EngineSetting.RELAY_BATCH, Integer.class),
        settings.duration(EngineSetting.RELAY_POLL),
        settings.values().containsKey(EngineSetting.RELAY_LEASE)
            ? settings.duration(EngineSetting.RELAY_LEASE)
            : RelaySettings.defaultLease(settings.duration(EngineSetting.RELAY_POLL)),
        settings.duration(EngineSetting.OUTBOX_RETENTION),
        settings.find(EngineSetting.OUTBOX_GROUP_RETENTION, Duration.class),
        Optional.empty());
  }

  private List<String> orderlyTopics() {
    return Stream.of(
            settings
                .find(EngineSetting.RELAY_ORDERLY_TOPICS, String.class)
                .orElse("")
                .split(",", -1))
        .map(String::strip)
        .filter(topic -> !topic.isEmpty())
        .toList();
  }

  public SendPolicy sendPolicy() {
    return SendPolicy.of(settings.get(EngineSetting.RELAY_IN_FLIGHT, Integer.class));
  }

  /** Checks the topics and all settings, and reports the problems together. */
  public void check(Set<String> topics) {
    settings.checkTypes();
    Problems problems = new Problems();
    topics.forEach(
        topic -> Names.requireTopic(problems, "the relay's topic '" + topic + "'", topic));
    settings.requireCount(problems, EngineSetting.RELAY_IN_FLIGHT, ConsumerSettings.MAX_THREADS);
    orderlyTopics().forEach(topic -> Names.requireTopic(problems, "--relay-orderly-topics", topic));
    problems.require(
        orderlyTopics().isEmpty() || !settings.mode().usesProxy(),
        "--relay-orderly-topics needs --mode pull, because a proxy chooses the queues itself");
    settings.requireClient(problems);
    problems.collect(() -> relay("any")).throwIfAny();
  }
}
