package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.engine.NonTransactionalHandler;
import dev.lanekeeper.engine.internal.operate.request.KnownTypes;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import dev.lanekeeper.engine.internal.store.consumer.ConsumerNames;
import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * The validated configuration of one consumer. Immutable.
 *
 * @param subscriptions the filters of all topics that the engine receives with the consumer group
 * @param meterTags the tags that distinguish the meters from those of other consumers
 * @param spelling replaces the command-line options in error and log messages with the names under
 *     which the application configures those settings
 */
record ConsumerDefinition(
    String topic,
    String consumerGroup,
    Map<String, FilterExpression> subscriptions,
    Tags meterTags,
    MessageHandler handler,
    List<String> handlerNames,
    Optional<KnownTypes> knownTypes,
    ConsumerSettings settings,
    UnaryOperator<String> spelling) {

  /** Returns a name that is unique within the engine, for threads and logs. */
  String label() {
    return subscriptions.size() == 1
        ? consumerGroup
        : ConsumerNames.qualified(consumerGroup, topic);
  }

  /** Returns whether the handler runs in transactions of the engine, which need its connections. */
  boolean isTransactional() {
    return !(handler instanceof NonTransactionalHandler);
  }
}
