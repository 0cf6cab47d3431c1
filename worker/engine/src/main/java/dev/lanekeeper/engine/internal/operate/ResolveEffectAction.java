package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.core.store.effect.Effects;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Records whether an unknown effect happened. If it did, the next redrive or delivery completes the
 * message with the recorded result. Otherwise that attempt repeats the call. The result is the
 * effect before the change. Immutable.
 *
 * <p>The effect's epoch, the version of its row, must still be the one that the caller read. So the
 * action never overwrites a worker's newer result.
 */
public record ResolveEffectAction(EffectRow effect, Reconciliation reconciliation)
    implements OperatorAction<EffectRow> {

  private static final Effects EFFECTS = new Effects();
  private static final String CHANGED = "it was resolved in the meantime; look at it again";

  @Override
  public Action kind() {
    return Action.RESOLVE_EFFECT;
  }

  @Override
  public Change<EffectRow> apply(LockedGroup group) {
    Handle handle = group.handle();
    long epoch = epochOfUnknown(handle);
    boolean decided =
        switch (reconciliation.finding()) {
          case HAPPENED ->
              EFFECTS.resolveAsDone(handle, effect.key(), epoch, reconciliation.result());
          case DID_NOT_HAPPEN -> EFFECTS.didNotHappen(handle, effect.key(), epoch);
          case UNKNOWN -> throw new IllegalArgumentException("nothing to record");
        };
    require(decided, CHANGED);
    return new Change<>(Optional.empty(), 1, effect);
  }

  /**
   * Returns the epoch of an unknown effect. An effect that is still recorded as in progress,
   * although its worker's time to make the call has expired, is first marked as unknown.
   */
  private long epochOfUnknown(Handle handle) {
    require(
        !effect.isClaimed(),
        String.format(
            Locale.ROOT,
            "%s has claimed it until %s, and may be calling; wait until then",
            effect.owner(),
            effect.claimedUntil()));
    if (effect.state() == EffectState.IN_PROGRESS) {
      Optional<Long> epoch = EFFECTS.markUnknown(handle, effect.key(), effect.epoch());
      require(epoch.isPresent(), CHANGED);
      return epoch.orElseThrow();
    }
    require(
        effect.state() == EffectState.UNKNOWN,
        "it is " + effect.state().label() + ", so there is nothing to decide");
    return effect.epoch();
  }

  private void require(boolean condition, String explanation) {
    NotPossibleException.unless(
        condition, "effect " + effect.idempotencyKey() + ": " + explanation);
  }
}
