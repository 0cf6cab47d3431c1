package dev.lanekeeper.engine.internal.store.consumer;

import java.time.Instant;
import java.util.Optional;

/**
 * A pause of all workers of a consumer group. Immutable.
 *
 * @param until when the pause ends automatically; empty if an operator must end it
 */
public record ConsumerPause(String author, String reason, Instant since, Optional<Instant> until) {}
