package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import dev.lanekeeper.core.store.retention.Retention;
import java.time.Duration;
import java.util.Optional;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * The worker settings that are checked against the environment and each other. Immutable.
 *
 * @param topic the topic to receive from
 * @param consumerName the name under which the topic is stored; see {@link ConsumerNames}
 * @param retention how long rows are kept; empty if they are never deleted
 * @param filter the filter by which the broker selects messages
 * @param mode how the worker receives messages
 * @param concurrency the maximum number of concurrent handlers
 * @param poolSize the maximum number of database connections
 * @param maxAttempts the maximum number of attempts per message
 * @param invisibleTime the duration of a lease
 * @param migrates whether {@code run} migrates the schema automatically
 * @param databaseFlags the flags that select the database, for suggested commands
 * @param redeliveryHorizon how late the broker may redeliver a message; empty if old rows are never
 *     deleted
 * @param nameServers the NameServers, if configured, for information that gRPC does not provide
 */
public record CheckContext(
    String topic,
    String consumerName,
    Optional<Retention> retention,
    FilterExpression filter,
    Mode mode,
    int concurrency,
    int poolSize,
    int maxAttempts,
    Duration invisibleTime,
    boolean migrates,
    String databaseFlags,
    Optional<Duration> redeliveryHorizon,
    Optional<NameServers> nameServers) {

  /** Returns the consumer group, as RocketMQ knows it. */
  public String consumerGroup() {
    return ConsumerNames.groupOf(consumerName);
  }

  boolean isFiltered() {
    return !filter.getExpression().equals(FilterExpression.SUB_ALL.getExpression());
  }

  /** Returns whether the topic is not the consumer group's first one. */
  boolean isFurtherTopic() {
    return !consumerName.equals(consumerGroup());
  }
}
