package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.store.effect.Effect;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.core.store.effect.Effects;
import java.util.Locale;
import java.util.Optional;

/**
 * Checks whether a group's head (the held message that blocks it) may be changed, given the state
 * of its effect (its call to an external service). The caller holds the group's row lock, which
 * keeps workers from starting a new call. Thread-safe.
 */
final class HeadEffectCheck {
  private static final Effects EFFECTS = new Effects();

  private HeadEffectCheck() {}

  /**
   * Checks that the head's external call is not running. Otherwise later messages could overtake
   * the head, or a new payload could be committed with the old call's result.
   *
   * @throws NotPossibleException if a process holds the claim for the head's call
   */
  static void requireUnclaimed(LockedGroup group, DedupKey head) {
    EffectKey key = keyOf(group, head);
    Optional<Effect> effect = EFFECTS.find(group.handle(), key);
    if (effect.isPresent() && effect.get().claimLeft().isPresent()) {
      throw new NotPossibleException(
          String.format(
              Locale.ROOT,
              "%s has claimed the effect %s of the head for %d s more, and may be calling; wait"
                  + " until then",
              effect.get().owner(),
              key.idempotencyKey(),
              effect.get().claimLeft().get().toSeconds() + 1));
    }
  }

  /**
   * Checks that the effect did not happen. A call with a new payload would reuse the idempotency
   * key, so the service would treat it as a duplicate.
   *
   * @throws NotPossibleException if the head's effect may have happened
   */
  static void requireReplaceable(LockedGroup group, DedupKey head) {
    requireUnclaimed(group, head);
    EffectKey key = keyOf(group, head);
    Optional<Effect> effect = EFFECTS.find(group.handle(), key);
    if (effect.isPresent() && effect.get().state() == EffectState.DONE) {
      throw new NotPossibleException(
          "the effect "
              + key.idempotencyKey()
              + " of the head has happened, with the payload that it has. Settle it, and send the"
              + " correction as a new message: "
              + group.hint(NextStep.Kind.REDRIVE));
    }
    requireNotOpen(group, key, effect);
  }

  /**
   * Checks that it is known whether the head's effect happened.
   *
   * @throws NotPossibleException if the call is claimed, or its outcome is unknown
   */
  static void requireKnownOutcome(LockedGroup group, DedupKey head) {
    requireUnclaimed(group, head);
    EffectKey key = keyOf(group, head);
    requireNotOpen(group, key, EFFECTS.find(group.handle(), key));
  }

  private static void requireNotOpen(LockedGroup group, EffectKey key, Optional<Effect> effect) {
    if (effect.isPresent() && effect.get().isOpen()) {
      Hints hints = group.hints();
      throw new NotPossibleException(
          "it is unknown whether the effect "
              + key.idempotencyKey()
              + " of the head happened, with the payload that it has. Record it first, with "
              + hints.parameter("happened")
              + " or "
              + hints.parameter("did-not-happen")
              + ": "
              + hints.render(
                  NextStep.of(
                      NextStep.Kind.RESOLVE_EFFECT, group.key(), key.idempotencyKey().toString())));
    }
  }

  private static EffectKey keyOf(LockedGroup group, DedupKey head) {
    return new EffectKey(group.key().consumerGroup(), head);
  }
}
