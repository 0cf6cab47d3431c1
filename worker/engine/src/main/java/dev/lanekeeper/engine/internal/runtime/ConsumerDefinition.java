package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.MessageHandler;
import dev.lanekeeper.engine.internal.operate.request.KnownTypes;
import dev.lanekeeper.engine.internal.settings.ConsumerSettings;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The validated configuration of one consumer. Immutable.
 *
 * @param spelling replaces the command-line options in error and log messages with the names under
 *     which the application configures those settings
 */
record ConsumerDefinition(
    String topic,
    String consumerGroup,
    MessageHandler handler,
    List<String> handlerNames,
    Optional<KnownTypes> knownTypes,
    ConsumerSettings settings,
    UnaryOperator<String> spelling) {}
