package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.RestartedSequence;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Starts the sequence numbers of a group again. Workers then apply the messages that the group has
 * kept, in the order of their numbers. The result is the number of these messages. Immutable.
 */
public record RestartAction(ExpectedHead expectedHead) implements OperatorAction<Integer> {
  @Override
  public Action kind() {
    return Action.RESTART;
  }

  @Override
  public AllowedStates allowedStates() {
    return new AllowedStates(
        GroupAction.RESTART::isPossibleIn, "; only a parked or ended group can restart");
  }

  @Override
  public Change<Integer> apply(LockedGroup group) {
    MessageGroup row = group.row();
    RestartedSequence messages = new RestartedSequence(group.handle(), group.key());
    int refused = row.state() == GroupState.ENDED ? messages.holdRefused() : 0;
    OptionalLong lowest = messages.releaseUpTo(row.lastSequence());
    NotPossibleException.unless(
        lowest.isPresent(),
        group.key()
            + " has kept no message with a number that it had already used; see: "
            + group.hint(NextStep.Kind.EXPLAIN));
    long first = Math.min(row.firstSequence().orElse(1), lowest.getAsLong());
    MessageGroup next = row.addHeld(refused).startAt(first).after(GroupAction.RESTART);
    return new Change<>(Optional.of(next), next.heldCount(), next.heldCount());
  }
}
