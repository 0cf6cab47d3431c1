package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.process.GroupStore;
import dev.lanekeeper.core.store.GroupKey;
import java.util.Optional;
import org.jdbi.v3.core.Jdbi;

/**
 * Executes operator actions on message groups. Each action is checked, applied and recorded in one
 * transaction under the group's row lock, so workers and other operators can run concurrently.
 * Thread-safe.
 */
public final class GroupOperations {
  private final Jdbi jdbi;
  private final Hints hints;
  private final OperatorActions log = new OperatorActions();

  public GroupOperations(Jdbi jdbi) {
    this(jdbi, Hints.NAMES);
  }

  /** Creates an instance that renders the suggestions in its refusals with {@code hints}. */
  public GroupOperations(Jdbi jdbi, Hints hints) {
    this.jdbi = jdbi;
    this.hints = hints;
  }

  /**
   * Executes an action, and returns its result.
   *
   * @throws NotPossibleException if the group's head, state or messages do not allow the action
   */
  public <R> R execute(GroupKey key, OperatorAction<R> action, Operator operator) {
    return jdbi.inTransaction(
        handle -> {
          // A pause or a call can precede the commit of the group's first message.
          LockedGroup group =
              action.kind() == Action.PAUSE || action.kind() == Action.RESOLVE_EFFECT
                  ? LockedGroup.lockOrCreate(handle, key, hints)
                  : LockedGroup.lock(handle, key, hints);
          action.expectedHead().check(group, action.kind());
          action.allowedStates().check(group);
          OperatorAction.Change<R> change = action.apply(group);
          Optional<String> author = Optional.of(operator.author());
          change.next().ifPresent(next -> GroupStore.change(handle, key, next, author));
          long number = log.record(handle, key, action.kind(), operator, change.messages());
          action.recordedAs(number, group);
          return change.result();
        });
  }
}
