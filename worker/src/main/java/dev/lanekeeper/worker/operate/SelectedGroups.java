package dev.lanekeeper.worker.operate;

import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.BlockedGroup;
import dev.lanekeeper.engine.internal.operate.ExpectedHead;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.OperatorAction;
import java.util.List;
import java.util.function.Function;
import org.jdbi.v3.core.Jdbi;

/**
 * Applies one action to many selected groups, each in its own transaction. A group that has changed
 * since the selection is skipped, because a different message may now be blocking it. Thread-safe.
 */
public final class SelectedGroups {

  private final GroupOperations operations;

  public SelectedGroups(Jdbi jdbi, CommandHints commands) {
    this.operations = new GroupOperations(jdbi, commands);
  }

  /**
   * The result for one group. Immutable.
   *
   * @param text a description of the change, or the reason for refusing it
   */
  public record Result(GroupKey key, boolean isDone, String text) {}

  /** Executes an action on each group. The action is created for the head that was selected. */
  public List<Result> execute(
      List<BlockedGroup> selected,
      Function<ExpectedHead, OperatorAction<String>> action,
      Operator operator) {
    return selected.stream().map(group -> execute(group, action, operator, text -> text)).toList();
  }

  <R> Result execute(
      BlockedGroup group,
      Function<ExpectedHead, OperatorAction<R>> action,
      Operator operator,
      Function<R, String> describe) {
    GroupKey key = group.key();
    try {
      R result = operations.execute(key, action.apply(ExpectedHead.selected(group)), operator);
      return new Result(key, true, describe.apply(result));
    } catch (NotPossibleException notPossible) {
      return new Result(key, false, notPossible.getMessage());
    }
  }
}
