package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.store.Attempts;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupEvent;
import dev.lanekeeper.engine.internal.store.GroupHistory;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.HeldStatus;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Parks the group of a message that cannot be applied. The message and its successors are held,
 * which keeps their order and frees the broker's queue for other groups (worker/design.md, G2 and
 * G4). Only an operator can skip a message. Thread-safe.
 */
final class ParkPolicy implements FailurePolicy {
  private final HeldMessages heldMessages = new HeldMessages();
  private final GroupHistory history = new GroupHistory();
  private final LockedGroups groups;
  private final DeadLetterPolicy deadLetter;
  private final Listeners<ProcessListener> listeners;
  private final FaultPoints faults;

  /**
   * @param deadLetter handles the messages of ended groups, because such groups must not be
   *     reopened
   */
  ParkPolicy(
      LockedGroups groups,
      DeadLetterPolicy deadLetter,
      Listeners<ProcessListener> listeners,
      FaultPoints faults) {
    this.groups = groups;
    this.deadLetter = deadLetter;
    this.listeners = listeners;
    this.faults = faults;
  }

  @Override
  public Outcome.Settled settle(
      Handle handle,
      IncomingMessage message,
      MessageGroup group,
      Reason reason,
      int attempts,
      String error) {
    if (group.state() == GroupState.ENDED) {
      return deadLetter.settle(handle, message, group, reason, attempts, error);
    }
    heldMessages.store(handle, message, HeldStatus.HELD, reason, attempts, Optional.of(error));
    history.record(handle, message, event(reason), reason.label(), attempts, error);
    new Attempts(message.message()).delete(handle);
    boolean isActive = group.state() == GroupState.OPEN || group.state() == GroupState.WAITING;
    groups.change(
        handle,
        message.key(),
        group,
        isActive ? GroupState.PARKED : group.state(),
        group.heldCount() + 1 - message.heldCountContribution(),
        Optional.of(reason.label()));
    handle.afterCommit(
        () -> {
          faults.passed(Step.PARKED);
          listeners.notifyListeners(
              listener -> listener.givenUp(message.raw(), fate(reason), reason, attempts, error));
        });
    return new Outcome.Parked(fate(reason), reason);
  }

  @Override
  public Outcome.Settled conflict(
      Handle handle, IncomingMessage message, MessageGroup group, String difference) {
    return group.state() == GroupState.ENDED
        ? deadLetter.conflict(handle, message, group, difference)
        : settle(handle, message, group, Reason.CONFLICT, 0, difference);
  }

  private static GroupEvent event(Reason reason) {
    return reason == Reason.CONFLICT ? GroupEvent.CONFLICT : GroupEvent.PARKED;
  }

  private static Fate fate(Reason reason) {
    return switch (reason) {
      case CONFLICT -> Fate.CONFLICT;
      case STALE -> Fate.STALE;
      case REJECTED, MISROUTED -> Fate.REJECTED;
      case ATTEMPTS,
          EARLY,
          BEHIND,
          ENDED,
          GAP,
          REORDERED,
          REPLACED,
          PARTLY_APPLIED,
          UNKNOWN_EFFECT ->
          Fate.HELD;
    };
  }
}
