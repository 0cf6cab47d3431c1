package dev.lanekeeper.worker.runtime;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.worker.settings.ConsumerSettings;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * The validated configuration of one consumer. Immutable.
 *
 * @param spelling rewrites the names of settings in a message for the user
 */
record ConsumerDefinition(
    String topic,
    String consumerGroup,
    MessageHandler handler,
    List<String> handlerNames,
    ConsumerSettings settings,
    UnaryOperator<String> spelling) {}
