package dev.lanekeeper.core.store.group;

import static dev.lanekeeper.core.store.group.GroupState.ENDED;
import static dev.lanekeeper.core.store.group.GroupState.OPEN;
import static dev.lanekeeper.core.store.group.GroupState.PARKED;
import static dev.lanekeeper.core.store.group.GroupState.PAUSED;
import static dev.lanekeeper.core.store.group.GroupState.WAITING;

import java.util.Set;

/** What operators and timers can do to the state of a group. */
public enum GroupAction {
  PAUSE(OPEN, WAITING, PARKED),
  RESUME(PAUSED),
  REOPEN(ENDED),
  /** The sequence numbers start again. */
  RESTART(PARKED, ENDED),
  /** The obstacle is gone: it was skipped or accepted, or the missing message has arrived. */
  UNPARK(PARKED),
  /** The group has waited too long for a missing message. */
  TIME_OUT(WAITING);

  @SuppressWarnings("ImmutableEnumChecker") // The set is unmodifiable.
  private final Set<GroupState> states;

  GroupAction(GroupState... states) {
    this.states = Set.of(states);
  }

  public boolean isPossibleIn(GroupState state) {
    return states.contains(state);
  }
}
