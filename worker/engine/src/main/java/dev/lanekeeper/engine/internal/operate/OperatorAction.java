package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.group.GroupAction;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * An operator's change of one message group, with its parameters. Commands, console and the public
 * API create these values, and only {@link GroupOperations} executes them. Immutable.
 *
 * @param <R> the result for the operator
 */
public sealed interface OperatorAction<R>
    permits StateAction,
        RestartAction,
        SkipHeadAction,
        ReplaceHeadAction,
        RevertHeadAction,
        AcceptHeadAction,
        DiscardAction,
        ResolveEffectAction {

  /** Returns the name under which the action is recorded. */
  Action kind();

  default AllowedStates allowedStates() {
    return AllowedStates.ANY;
  }

  default ExpectedHead expectedHead() {
    return ExpectedHead.ANY;
  }

  /**
   * Changes the messages of a group that is in an allowed state and has the expected head.
   *
   * @throws NotPossibleException if the messages do not allow the action
   */
  Change<R> apply(LockedGroup group);

  /** Writes the rows that refer to the action's number in the log, in the same transaction. */
  default void recordedAs(long number, LockedGroup group) {}

  /**
   * The states in which an action is possible.
   *
   * @param refusal the text that follows the name of any other state in the error
   */
  record AllowedStates(Predicate<GroupState> states, String refusal) {

    static final AllowedStates ANY = new AllowedStates(_ -> true, "");
    static final AllowedStates PARKED =
        new AllowedStates(
            GroupAction.UNPARK::isPossibleIn, ", not parked; it has no head to act on");

    static final AllowedStates WITH_HEAD =
        new AllowedStates(PARKED.states.or(GroupState.PAUSED::equals), PARKED.refusal);

    void check(LockedGroup group) {
      GroupState state = group.row().state();
      String when =
          state == GroupState.WAITING && states.test(GroupState.PARKED)
              ? ". A group that waits for a missing number is parked when "
                  + group.hints().parameter(CoreSettings.GAP_TIMEOUT.key())
                  + " has passed; try again then"
              : "";
      NotPossibleException.unless(
          states.test(state), group.key() + " is " + state.label() + refusal + when);
    }
  }

  /**
   * The outcome of an action.
   *
   * @param next the group's new row; empty if the row stays as it is
   * @param messages the number of affected messages, for the log of actions
   */
  record Change<R>(Optional<MessageGroup> next, int messages, R result) {}
}
