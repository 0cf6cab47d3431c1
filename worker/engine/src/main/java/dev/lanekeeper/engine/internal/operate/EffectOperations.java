package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.Reconciliation;
import dev.lanekeeper.core.store.MessageQueries;
import dev.lanekeeper.core.store.effect.EffectRow;
import dev.lanekeeper.core.store.effect.EffectState;
import dev.lanekeeper.core.store.effect.Effects;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldMessages;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Resolves unknown effects: calls to external services whose outcome is not known. Each resolution
 * is recorded in one transaction under the group's row lock. It succeeds only if the effect's epoch
 * (the version number of its row) is still the one that the caller read, so it never overwrites a
 * worker's newer result. Thread-safe.
 */
public final class EffectOperations {
  private final Jdbi jdbi;
  private final Effects effects = new Effects();
  private final MessageGroups groups = new MessageGroups();
  private final HeldMessages heldMessages = new HeldMessages();
  private final OperatorActions actions = new OperatorActions();

  public EffectOperations(Jdbi jdbi) {
    this.jdbi = jdbi;
  }

  /**
   * Records whether an effect happened. If it did, the next redrive or delivery completes the
   * message with the recorded result. Otherwise that attempt repeats the call.
   *
   * @throws NotPossibleException if the effect's outcome is already known, or its call may still be
   *     running
   */
  public void resolve(EffectRow effect, Reconciliation reconciliation, Operator operator) {
    jdbi.useTransaction(
        handle -> {
          groups.lock(handle, effect.group());
          long epoch = epochOfUnknown(handle, effect);
          boolean decided =
              switch (reconciliation.finding()) {
                case HAPPENED ->
                    effects.resolveAsDone(handle, effect.key(), epoch, reconciliation.result());
                case DID_NOT_HAPPEN -> effects.didNotHappen(handle, effect.key(), epoch);
                case UNKNOWN -> throw new IllegalArgumentException("nothing to record");
              };
          require(decided, effect, "it was resolved in the meantime; look at it again");
          actions.record(handle, effect.group(), Action.RESOLVE_EFFECT, operator, 1);
        });
  }

  /**
   * Returns the epoch of an unknown effect. An effect that is still recorded as in progress,
   * although its worker's time to make the call has expired, is first marked as unknown.
   */
  private long epochOfUnknown(Handle handle, EffectRow effect) {
    require(
        !effect.isClaimed(),
        effect,
        String.format(
            Locale.ROOT,
            "%s has claimed it until %s, and may be calling; wait until then",
            effect.owner(),
            effect.claimedUntil()));
    if (effect.state() == EffectState.IN_PROGRESS) {
      Optional<Long> epoch = effects.markUnknown(handle, effect.key(), effect.epoch());
      require(epoch.isPresent(), effect, "it was resolved in the meantime; look at it again");
      return epoch.orElseThrow();
    }
    require(
        effect.state() == EffectState.UNKNOWN,
        effect,
        "it is " + effect.state().label() + ", so there is nothing to decide");
    return effect.epoch();
  }

  /** Returns the effect's message if it is stored in the database. */
  public Optional<HeldMessage> messageOf(EffectRow effect) {
    return jdbi
        .withHandle(handle -> heldMessages.find(handle, effect.group(), effect.key().dedupKey()))
        .stream()
        .findFirst();
  }

  private static void require(boolean condition, EffectRow effect, String explanation) {
    if (!condition) {
      throw new NotPossibleException("effect " + effect.idempotencyKey() + ": " + explanation);
    }
  }

  /**
   * Finds an effect by a prefix of its idempotency key.
   *
   * @throws NotPossibleException unless exactly one effect matches
   */
  public EffectRow find(String consumerGroup, String prefix) {
    if (!prefix.matches("[0-9a-f]{1,64}")) {
      throw new NotPossibleException(
          "\""
              + prefix
              + "\" is not an idempotency key: these have hexadecimal digits, 64 at"
              + " most");
    }
    List<EffectRow> found = new MessageQueries(jdbi, consumerGroup).effectsByKey(prefix);
    if (found.size() != 1) {
      throw new NotPossibleException(
          String.format(
              Locale.ROOT,
              "%s effect of consumer group %s has a key that begins with %s",
              found.isEmpty() ? "no" : "more than one",
              consumerGroup,
              prefix));
    }
    return found.get(0);
  }
}
