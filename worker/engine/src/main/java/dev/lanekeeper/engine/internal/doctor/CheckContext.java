package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.retention.Retention;
import java.time.Duration;
import java.util.Optional;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * The worker settings that are checked against the environment and each other. Immutable.
 *
 * @param consumerName the name under which the topic is stored; see {@link ConsumerNames}
 * @param retention how long rows are kept; empty if they are never deleted
 * @param migrates whether {@code run} migrates the schema automatically
 * @param databaseFlags the flags that select the database, for suggested commands
 * @param nameServers the NameServers, if configured, for information that gRPC does not provide
 */
public record CheckContext(
    ConsumerSettings settings,
    String consumerName,
    Optional<Retention> retention,
    int poolSize,
    ReceiveSettings receiving,
    boolean migrates,
    String databaseFlags,
    Optional<NameServers> nameServers) {

  /** Returns the context of one topic. Throws if one of its settings is invalid. */
  public static CheckContext of(
      ConsumerSettings settings,
      String topic,
      String consumerName,
      BrokerConnection broker,
      boolean isEmbedded,
      String databaseFlags) {
    return new CheckContext(
        settings,
        consumerName,
        settings.retention(),
        PoolSizes.of(settings),
        settings.receiving(topic, ConsumerNames.groupOf(consumerName)),
        settings.migrates(isEmbedded),
        databaseFlags,
        settings.nameServers(broker));
  }

  public String topic() {
    return receiving.topic();
  }

  FilterExpression filter() {
    return settings.filter();
  }

  Mode mode() {
    return settings.mode();
  }

  int concurrency() {
    return settings.concurrency();
  }

  int maxAttempts() {
    return settings.maxAttempts();
  }

  Duration invisibleTime() {
    return receiving.invisibleTime();
  }

  /** Returns how late the broker may redeliver a message; empty if old rows are never deleted. */
  Optional<Duration> redeliveryHorizon() {
    return retention.map(_ -> settings.get(CoreSettings.REDELIVERY_HORIZON));
  }

  /** Returns the consumer group, as RocketMQ knows it. */
  public String consumerGroup() {
    return ConsumerNames.groupOf(consumerName);
  }

  boolean isFiltered() {
    return !filter().getExpression().equals(FilterExpression.SUB_ALL.getExpression());
  }

  /** Returns whether the topic is not the consumer group's first one. */
  boolean isFurtherTopic() {
    return !consumerName.equals(consumerGroup());
  }
}
