package dev.lanekeeper.engine.internal.doctor;

import dev.lanekeeper.common.broker.NameServers;
import dev.lanekeeper.engine.internal.receive.Mode;
import java.time.Duration;
import java.util.Optional;

/**
 * The worker settings that are checked against the environment and each other. Immutable.
 *
 * @param topic the topic to receive from
 * @param consumerGroup the consumer group
 * @param filtersTags whether the worker receives only some tags
 * @param mode how the worker receives messages
 * @param concurrency the maximum number of concurrent handlers
 * @param poolSize the maximum number of database connections
 * @param maxAttempts the maximum number of attempts per message
 * @param invisibleTime the duration of a lease
 * @param lockTimeout how long a statement waits for a locked row
 * @param statementTimeout how long a statement may take
 * @param migrates whether {@code run} migrates the schema automatically
 * @param databaseFlags the flags that select the database, for suggested commands
 * @param redeliveryHorizon how late the broker may redeliver a message; empty if old rows are never
 *     deleted
 * @param nameServers the NameServers, if configured, for information that gRPC does not provide
 */
public record CheckContext(
    String topic,
    String consumerGroup,
    boolean filtersTags,
    Mode mode,
    int concurrency,
    int poolSize,
    int maxAttempts,
    Duration invisibleTime,
    Duration lockTimeout,
    Duration statementTimeout,
    boolean migrates,
    String databaseFlags,
    Optional<Duration> redeliveryHorizon,
    Optional<NameServers> nameServers) {}
