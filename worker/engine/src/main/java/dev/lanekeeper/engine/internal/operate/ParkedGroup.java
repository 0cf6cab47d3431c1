package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import org.jdbi.v3.core.Handle;

/**
 * A parked group and its head, the held message that blocks it. Immutable, and valid only while the
 * transaction holds the group's row lock.
 */
public record ParkedGroup(MessageGroup group, HeldRow head) {
  private static final MessageGroups GROUPS = new MessageGroups();
  private static final GroupHeads HEADS = new GroupHeads();

  /**
   * Locks a group until the transaction ends.
   *
   * @throws NotPossibleException if the group is unknown or not parked, or holds no message
   */
  public static ParkedGroup lock(Handle handle, GroupKey key, CommandHints commands) {
    MessageGroup group = lockKnown(handle, key);
    NotPossibleException.unless(
        group.state() == GroupState.PARKED,
        key + " is " + group.state().label() + ", not parked; it has no head to act on");
    return new ParkedGroup(
        group,
        HEADS
            .head(handle, key, group.reason().orElse(""))
            .orElseThrow(
                () ->
                    new NotPossibleException(
                        key
                            + " holds no message; open it with: "
                            + commands.group("groups redrive", key))));
  }

  /**
   * Locks a group in any state.
   *
   * @throws NotPossibleException if the group is unknown
   */
  static MessageGroup lockKnown(Handle handle, GroupKey key) {
    NotPossibleException.unless(
        GROUPS.read(handle, key).isPresent(),
        key + " was never seen by consumer group " + key.consumerGroup());
    return GROUPS.lock(handle, key);
  }

  /** Returns whether the group is parked for a missing message. */
  boolean isForGap() {
    return group.isParkedFor(Reason.GAP);
  }
}
