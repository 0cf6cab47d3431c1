package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldMessages;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Replaces the payload of a parked group's head. The dedup key stays, and the old payload is kept
 * as history. The result is the head before the change. Immutable.
 *
 * @param correction returns the new payload for the head, or throws a {@link NotPossibleException}
 */
public record ReplaceHeadAction(
    ExpectedHead expectedHead, Function<HeldMessage, Payload> correction)
    implements OperatorAction<HeldMessage> {
  private static final HeldMessages HELD = new HeldMessages();

  public ReplaceHeadAction(ExpectedHead expectedHead, Payload payload) {
    this(expectedHead, _ -> payload);
  }

  @Override
  public Action kind() {
    return Action.REPLACE_HEAD;
  }

  @Override
  public AllowedStates allowedStates() {
    return AllowedStates.PARKED;
  }

  @Override
  public Change<HeldMessage> apply(LockedGroup group) {
    HeldRow head = group.head();
    HeldMessage message = head.message();
    requireReplaceable(group, message);
    Payload payload = correction.apply(message);
    HELD.add(
        group.handle(), group.key(), HeldStatus.DEAD, message.as(Reason.REPLACED), Duration.ZERO);
    HELD.replaceBody(
        group.handle(), group.key(), head.position(), payload.body(), payload.fingerprint(message));
    return new Change<>(Optional.empty(), 1, message);
  }

  /**
   * Checks that the head may get another payload.
   *
   * @throws NotPossibleException if the group is parked for a conflict or a gap, or an external
   *     call for the head may have taken effect
   */
  public static void requireReplaceable(LockedGroup group, HeldMessage head) {
    NotPossibleException.unless(
        !group.row().isParkedFor(Reason.GAP),
        group.key()
            + " waits for a missing message, so it has no head to replace; send the"
            + " message, or continue without it: "
            + group.hint(NextStep.Kind.SKIP_HEAD));
    NotPossibleException.unless(
        head.reason() != Reason.CONFLICT,
        group.key()
            + " is parked because two messages conflict. If none of them was applied,"
            + " continue with the new one: "
            + group.hint(NextStep.Kind.ACCEPT_HEAD)
            + "; otherwise skip it, and send the correction as a new message: "
            + group.hint(NextStep.Kind.SKIP_HEAD));
    HeadEffectCheck.requireReplaceable(group, head.dedupKey());
  }
}
