package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.worker.store.Effect;
import dev.lanekeeper.worker.store.EffectKey;
import dev.lanekeeper.worker.store.EffectState;
import dev.lanekeeper.worker.store.Effects;
import dev.lanekeeper.worker.store.GroupKey;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * What the effect of a group's head outside the database forbids to do with that head. Asked under
 * the lock on the group's row, which every claim of an effect takes first. Thread-safe.
 */
final class HeadEffect {
  private final Effects effects = new Effects();
  private final CommandHints commands;

  HeadEffect(CommandHints commands) {
    this.commands = commands;
  }

  /**
   * While its call runs, what comes behind the head would overtake it, and another payload would be
   * settled with the result of this one's call.
   *
   * @throws NotPossibleException when the effect of the head is claimed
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
   * An effect keeps its key, so another payload could not have one of its own.
   *
   * @throws NotPossibleException when the effect of the head has happened, or may have
   */
  void requireReplaceable(Handle handle, GroupKey group, DedupKey head) {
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
              + " --happened or --did-not-happen: "
              + commands
                  .topic("effects resolve", group)
                  .option("--reason", "TEXT")
                  .operand(key.idempotencyKey().toString()));
    }
  }

  private static EffectKey keyOf(GroupKey group, DedupKey head) {
    return new EffectKey(group.consumerGroup(), head);
  }
}
