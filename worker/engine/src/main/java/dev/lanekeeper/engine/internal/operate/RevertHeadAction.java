package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.OriginalPayloads;
import java.util.Optional;

/**
 * Restores the payload with which a parked group's head arrived. The corrected payloads are kept as
 * history. The result is the head before the change. Immutable.
 */
public record RevertHeadAction(ExpectedHead expectedHead) implements OperatorAction<HeldMessage> {
  @Override
  public Action kind() {
    return Action.REVERT_HEAD;
  }

  @Override
  public AllowedStates allowedStates() {
    return AllowedStates.PARKED;
  }

  @Override
  public Change<HeldMessage> apply(LockedGroup group) {
    return new ReplaceHeadAction(expectedHead, head -> original(group, head)).apply(group);
  }

  private static Payload original(LockedGroup group, HeldMessage head) {
    Optional<byte[]> body = new OriginalPayloads().find(group.handle(), group.key(), head);
    NotPossibleException.unless(
        body.isPresent(), "the first message of " + group.key() + " has no correction to revert");
    return new Payload(body.orElseThrow());
  }
}
