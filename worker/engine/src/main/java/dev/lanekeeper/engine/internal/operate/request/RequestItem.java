package dev.lanekeeper.engine.internal.operate.request;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.engine.internal.operate.DeadLetters;
import dev.lanekeeper.engine.internal.store.DeadLetterSummary;
import java.util.Optional;
import org.jdbi.v3.core.mapper.Nested;

/**
 * A group, dead letter or effect (call to an external service) that an operator's request acts on.
 * Immutable.
 *
 * @param target the name of the dead letter, or the idempotency key of the effect. For a group, its
 *     {@link BlockedGroup#version} at the time of selection, which is used to detect later changes
 * @param parkedFor the reason for which the group was parked when it was selected for a redrive
 */
public record RequestItem(@Nested GroupKey group, String target, Optional<String> parkedFor) {
  public static RequestItem of(BlockedGroup group) {
    return new RequestItem(group.key(), group.version(), group.reason());
  }

  public static RequestItem of(DeadLetters.DeadLetter letter) {
    return new RequestItem(letter.key(), letter.name(), Optional.empty());
  }

  public static RequestItem of(DeadLetterSummary letter) {
    return new RequestItem(letter.group(), letter.name(), Optional.empty());
  }

  public static RequestItem of(EffectRow effect) {
    return new RequestItem(effect.group(), effect.idempotencyKey(), Optional.empty());
  }
}
