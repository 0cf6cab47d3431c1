package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.core.process.GroupStore;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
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
    return jdbi.inTransaction(handle -> {
      // A pause or a call can precede the commit of the group's first message.
      LockedGroup group =
          action.kind() == Action.PAUSE || action.kind() == Action.RESOLVE_EFFECT
              ? LockedGroup.lockOrCreate(handle, key, hints)
              : LockedGroup.lock(handle, key, hints);
      action.expectedHead().check(group, action.kind());
      action.allowedStates().check(group);
      OperatorAction.Change<R> change = action.apply(group);
      change.next().ifPresent(next -> write(group, next, operator));
      long number = log.record(handle, key, action.kind(), operator, change.messages());
      action.recordedAs(number, group);
      return change.result();
    });
  }

  /**
   * Writes the group's next row. A group that stays paused keeps the author and time of its pause.
   */
  private static void write(LockedGroup group, MessageGroup next, Operator operator) {
    boolean staysPaused =
        group.row().state() == GroupState.PAUSED && next.state() == GroupState.PAUSED;
    Optional<String> author = staysPaused ? Optional.empty() : Optional.of(operator.author());
    GroupStore.change(group.handle(), group.key(), next, author);
  }
}
