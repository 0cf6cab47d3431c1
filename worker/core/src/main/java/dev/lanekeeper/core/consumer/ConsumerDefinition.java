package dev.lanekeeper.core.consumer;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.BrokerConnection;
import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.admin.ProbeResult;
import dev.lanekeeper.core.admin.TopicRoute;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.settings.PoolSizes;
import dev.lanekeeper.core.store.consumer.ConsumerNames;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * The validated configuration of one consumer. Immutable.
 *
 * @param subscriptions the filters of all topics that the engine receives with the consumer group
 * @param meterTags the tags that distinguish the meters from those of other consumers
 * @param broker where the consumer connects in its mode
 * @param consumerCount how many consumers share the process, including this one
 * @param spelling names the settings in errors and log messages
 */
public record ConsumerDefinition(
    String topic,
    String consumerGroup,
    Map<String, FilterExpression> subscriptions,
    Tags meterTags,
    MessageHandler handler,
    List<String> handlerNames,
    ConsumerSettings settings,
    Transport transport,
    Optional<BrokerConnection> broker,
    int consumerCount,
    Spelling spelling) {

  /** Returns a name that is unique within the engine, for threads and logs. */
  public String label() {
    return subscriptions.size() == 1
        ? consumerGroup
        : ConsumerNames.qualified(consumerGroup, topic);
  }

  public HandlerKind kind() {
    return HandlerKind.of(handler);
  }

  public ConsumerDefinition with(ConsumerSettings newSettings) {
    return new ConsumerDefinition(
        topic,
        consumerGroup,
        subscriptions,
        meterTags,
        handler,
        handlerNames,
        newSettings,
        transport,
        broker,
        consumerCount,
        spelling);
  }

  public BrokerConnection requireBroker() {
    return broker.orElseThrow(ConsumerDefinition::missingBroker);
  }

  public static ProgramException missingBroker() {
    return new ProgramException(
        ErrorCategory.CONFIGURATION, "no broker is set; call broker(...) on the builder");
  }

  /** Asks for the route of the topic. */
  public Optional<ProbeResult<TopicRoute>> route() {
    return transport.route(requireBroker(), topic);
  }

  public Optional<NameServers> nameServers() {
    return settings.nameServers(requireBroker());
  }

  ReceiveSettings receiveSettings() {
    return settings.receiving(topic, consumerGroup);
  }

  /** Returns how many handlers can use the database at once. */
  public int connections(SqlDatabase database) {
    return PoolSizes.handlers(database.product(), settings.concurrency(), PoolSizes.of(settings));
  }
}
