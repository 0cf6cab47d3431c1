package dev.lanekeeper.core.store.effect;

import dev.lanekeeper.core.store.GroupKey;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.mapper.Nested;

/**
 * A stored effect, as operators see it. Immutable.
 *
 * @param isClaimed whether the call is in progress, and the calling process's exclusive claim on
 *     the effect has not expired
 */
public record EffectRow(
    @Nested EffectKey key,
    @Nested GroupKey group,
    String idempotencyKey,
    EffectState state,
    long epoch,
    String owner,
    Instant claimedUntil,
    boolean isClaimed,
    Optional<String> result,
    Instant changedAt) {}
