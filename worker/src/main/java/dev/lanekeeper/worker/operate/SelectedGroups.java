package dev.lanekeeper.worker.operate;

import dev.lanekeeper.worker.operate.blocked.BlockedGroup;
import dev.lanekeeper.worker.operate.blocked.GroupHeads;
import dev.lanekeeper.worker.store.GroupKey;
import dev.lanekeeper.worker.store.MessageGroup;
import dev.lanekeeper.worker.store.MessageGroups;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Does the same to each of many groups that were selected before, in a transaction for each. One
 * that has changed since is left alone: its head may be another message. Thread-safe.
 */
public final class SelectedGroups {
  public static final String LEFT_ALONE = "left alone, since it changed after it was selected";

  private static final GroupHeads HEADS = new GroupHeads();

  private final Jdbi jdbi;
  private final GroupOperations operations;
  private final MessageGroups groups = new MessageGroups();

  public SelectedGroups(Jdbi jdbi, CommandHints commands) {
    this(jdbi, new GroupOperations(jdbi, commands));
  }

  SelectedGroups(Jdbi jdbi, GroupOperations operations) {
    this.jdbi = jdbi;
    this.operations = operations;
  }

  /**
   * What became of a group. Immutable.
   *
   * @param text what was done, or why nothing was
   */
  public record Result(GroupKey key, boolean isDone, String text) {}

  interface Change {
    String make(Handle handle, GroupKey key);
  }

  /** Lets each go on without its head: {@link GroupOperations#skipHead}. */
  public List<Result> skipHeads(List<BlockedGroup> selected, Operator operator) {
    return change(selected, (handle, key) -> operations.skipHead(handle, key, operator));
  }

  /** Pauses each: {@link GroupOperations#pause}. */
  public List<Result> pause(List<BlockedGroup> selected, Operator operator) {
    return change(
        selected,
        (handle, key) -> {
          operations.pause(handle, key, operator);
          return "paused";
        });
  }

  private List<Result> change(List<BlockedGroup> selected, Change change) {
    return selected.stream().map(group -> change(group, change)).toList();
  }

  /** Changes one in a transaction of its own. */
  Result change(BlockedGroup group, Change change) {
    GroupKey key = group.key();
    try {
      return jdbi.inTransaction(
          handle ->
              isStill(handle, group)
                  ? new Result(key, true, change.make(handle, key))
                  : new Result(key, false, LEFT_ALONE));
    } catch (NotPossibleException notPossible) {
      return new Result(key, false, notPossible.getMessage());
    }
  }

  private boolean isStill(Handle handle, BlockedGroup group) {
    Optional<MessageGroup> known = groups.read(handle, group.key());
    if (known.isEmpty()) {
      return false;
    }
    groups.lock(handle, group.key());
    return HEADS
        .blocked(handle, group.key())
        .filter(now -> now.version().equals(group.version()))
        .isPresent();
  }
}
