package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.held.HeldMessage;
import java.util.Optional;

/** Changes only the state of a group. The result is the name of the new state. Immutable. */
public record StateAction(
    Action kind, GroupAction transition, String refusal, ExpectedHead expectedHead)
    implements OperatorAction<String> {

  /**
   * Holds the new messages of a group, which need not exist yet. A parked group is excluded from
   * redrives while it is paused.
   */
  public static final StateAction PAUSE =
      of(Action.PAUSE, GroupAction.PAUSE, " already, so it cannot be paused");

  /**
   * Continues a paused group. Workers process its held messages before new ones. If the first of
   * them was given up, the group is parked again, because only a redrive gives it another attempt.
   */
  public static final StateAction RESUME = of(Action.RESUME, GroupAction.RESUME, ", not paused");

  /** Lets an ended group accept further messages. */
  public static final StateAction REOPEN = of(Action.REOPEN, GroupAction.REOPEN, ", not ended");

  private static StateAction of(Action kind, GroupAction transition, String refusal) {
    return new StateAction(kind, transition, refusal, ExpectedHead.ANY);
  }

  /** Returns a copy that expects the given head. */
  public StateAction expecting(ExpectedHead head) {
    return new StateAction(kind, transition, refusal, head);
  }

  @Override
  public AllowedStates allowedStates() {
    return new AllowedStates(transition::isPossibleIn, refusal);
  }

  @Override
  public Change<String> apply(LockedGroup group) {
    MessageGroup next = group.row().after(transition);
    if (transition == GroupAction.RESUME && next.heldCount() > 0) {
      HeldMessage head = group.head().message();
      if (!head.reason().isWaiting() && head.lastError().isPresent()) {
        next = next.park(head.reason().label());
      }
    }
    return new Change<>(Optional.of(next), next.heldCount(), next.state().label());
  }

  /** Describes the result of {@link #RESUME}. The text follows the group's name. */
  public static String describeResume(String state) {
    return state.equals(GroupState.PARKED.label())
        ? " is parked again, because its first message was given up; it still needs a redrive"
        : " continues; the workers process its held messages in order, up to any missing one";
  }
}
