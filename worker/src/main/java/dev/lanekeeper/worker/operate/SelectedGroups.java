package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.core.store.blocked.GroupHeads;
import dev.lanekeeper.core.store.group.MessageGroups;
import dev.lanekeeper.engine.internal.operate.CommandHints;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import java.util.List;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Applies one change to many selected groups, each in its own transaction. A group that has changed
 * since the selection is skipped, because a different message may now be blocking it. Thread-safe.
 */
public final class SelectedGroups {

  private static final GroupHeads HEADS = new GroupHeads();

  private final Jdbi jdbi;
  private final GroupOperations operations;
  private final MessageGroups groups = new MessageGroups();

  public SelectedGroups(Jdbi jdbi, CommandHints commands) {
    this(jdbi, new GroupOperations(jdbi, commands));
  }

  public SelectedGroups(Jdbi jdbi, GroupOperations operations) {
    this.jdbi = jdbi;
    this.operations = operations;
  }

  /**
   * The result for one group. Immutable.
   *
   * @param text a description of the change, or the reason for refusing it
   */
  public record Result(GroupKey key, boolean isDone, String text) {}

  public interface Change {
    String make(Handle handle, GroupKey key);
  }

  /** Applies {@link GroupOperations#skipHead} to each group. */
  public List<Result> skipHeads(List<BlockedGroup> selected, Operator operator) {
    return change(selected, (handle, key) -> operations.skipHead(handle, key, operator));
  }

  /** Applies {@link GroupOperations#skipConflicts} to each group. */
  public List<Result> skipConflicts(List<BlockedGroup> selected, Operator operator) {
    return change(selected, (handle, key) -> operations.skipConflicts(handle, key, operator));
  }

  /** Applies {@link GroupOperations#pause} to each group. */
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

  /** Changes one group in its own transaction. */
  public Result change(BlockedGroup group, Change change) {
    GroupKey key = group.key();
    try {
      return jdbi.inTransaction(
          handle ->
              isUnchanged(handle, group)
                  ? new Result(key, true, change.make(handle, key))
                  : new Result(key, false, BlockedGroup.CHANGED_SINCE_SELECTION));
    } catch (NotPossibleException notPossible) {
      return new Result(key, false, notPossible.getMessage());
    }
  }

  private boolean isUnchanged(Handle handle, BlockedGroup group) {
    if (groups.read(handle, group.key()).isEmpty()) {
      return false;
    }
    groups.lock(handle, group.key());
    return HEADS
        .blocked(handle, group.key())
        .filter(now -> now.version().equals(group.version()))
        .isPresent();
  }
}
