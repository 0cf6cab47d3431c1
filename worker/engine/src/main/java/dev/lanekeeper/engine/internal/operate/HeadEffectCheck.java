package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.settings.CommandOption;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.effect.Effect;
import dev.lanekeeper.core.store.effect.EffectKey;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.core.store.effect.Effects;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Checks whether a group's head (the held message that blocks it) may be changed, given the state
 * of its effect (its call to an external service). The caller holds the group's row lock, which
 * keeps workers from starting a new call. Thread-safe.
 */
public final class HeadEffectCheck {
  private final Effects effects = new Effects();
  private final CommandHints commands;

  public HeadEffectCheck(CommandHints commands) {
    this.commands = commands;
  }

  /**
   * Checks that the head's external call is not running. Otherwise later messages could overtake
   * the head, or a new payload could be committed with the old call's result.
   *
   * @throws NotPossibleException if a process holds the lease for the head's call
   */
  void requireUnclaimed(Handle handle, GroupKey group, DedupKey head) {
    EffectKey key = keyOf(group, head);
    Optional<Effect> effect = effects.find(handle, key);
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
  public void requireReplaceable(Handle handle, GroupKey group, DedupKey head) {
    requireUnclaimed(handle, group, head);
    EffectKey key = keyOf(group, head);
    Optional<Effect> effect = effects.find(handle, key);
    if (effect.isPresent() && effect.get().state() == EffectState.DONE) {
      throw new NotPossibleException(
          "the effect "
              + key.idempotencyKey()
              + " of the head has happened, with the payload that it has. Settle it, and send the"
              + " correction as a new message: "
              + commands.group("groups redrive", group));
    }
    if (effect.isPresent() && effect.get().isOpen()) {
      throw new NotPossibleException(
          "it is unknown whether the effect "
              + key.idempotencyKey()
              + " of the head happened, with the payload that it has. Record it first, with"
              + " "
              + CommandOption.HAPPENED
              + " or "
              + CommandOption.DID_NOT_HAPPEN
              + ": "
              + commands
                  .topic("effects resolve", group)
                  .option(CommandOption.REASON.toString(), "TEXT")
                  .operand(key.idempotencyKey().toString()));
    }
  }

  private static EffectKey keyOf(GroupKey group, DedupKey head) {
    return new EffectKey(group.consumerGroup(), head);
  }
}
