package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldRow;
import org.jdbi.v3.core.Handle;

/**
 * A message group whose row a transaction has locked. Valid until that transaction ends. Not
 * thread-safe.
 *
 * @param hints renders the suggestions in refusals
 */
public record LockedGroup(Handle handle, GroupKey key, MessageGroup row, Hints hints) {
  private static final MessageGroups GROUPS = new MessageGroups();

  /**
   * Locks a group in any state.
   *
   * @throws NotPossibleException if the group is unknown
   */
  public static LockedGroup lock(Handle handle, GroupKey key, Hints hints) {
    NotPossibleException.unless(
        GROUPS.read(handle, key).isPresent(),
        key + " was never seen by consumer group " + key.consumerGroup());
    return lockOrCreate(handle, key, hints);
  }

  static LockedGroup lockOrCreate(Handle handle, GroupKey key, Hints hints) {
    return new LockedGroup(handle, key, GROUPS.lock(handle, key), hints);
  }

  /**
   * Reads the held message that blocks the group.
   *
   * @throws NotPossibleException if the group is neither parked nor paused, or holds no message
   */
  public HeldRow head() {
    OperatorAction.AllowedStates.WITH_HEAD.check(this);
    return new GroupHeads()
        .head(handle, key, row.reason().orElse(""))
        .orElseThrow(() ->
            new NotPossibleException(
                row.state() == GroupState.PAUSED
                    ? key
                        + " is paused, and holds no message. A worker holds a retried message when its next attempt is due"
                    : key + " holds no message; open it with: " + hint(NextStep.Kind.REDRIVE)));
  }

  String hint(NextStep.Kind kind) {
    return hints.render(NextStep.of(kind, key));
  }
}
