package dev.lanekeeper.engine.internal.store.consumer;

import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.mapper.reflect.ColumnName;

/**
 * A pause of all workers of a consumer group. Immutable.
 *
 * @param until when the pause ends automatically; empty if an operator must end it
 */
public record ConsumerPause(
    String author,
    String reason,
    @ColumnName("paused_at") Instant since,
    @ColumnName("paused_until") Optional<Instant> until) {}
