package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.store.Attempts;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupEvent;
import dev.lanekeeper.engine.internal.store.GroupHistory;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.HeldStatus;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/** Stores a message as a dead letter, and lets its group continue without it. Thread-safe. */
final class DeadLetterPolicy implements FailurePolicy {
  private final Inbox inbox = new Inbox();
  private final HeldMessages heldMessages = new HeldMessages();
  private final GroupHistory history = new GroupHistory();
  private final LockedGroups groups;
  private final Listeners<ProcessListener> listeners;

  DeadLetterPolicy(LockedGroups groups, Listeners<ProcessListener> listeners) {
    this.groups = groups;
    this.listeners = listeners;
  }

  @Override
  public Outcome.Settled settle(
      Handle handle,
      IncomingMessage message,
      MessageGroup group,
      Reason reason,
      int attempts,
      String error) {
    heldMessages.store(handle, message, HeldStatus.DEAD, reason, attempts, Optional.of(error));
    GroupEvent event = reason == Reason.CONFLICT ? GroupEvent.CONFLICT : GroupEvent.DEAD_LETTERED;
    history.record(handle, message, event, reason.label(), attempts, error);
    Outcome.DeadLettered outcome = settle(handle, message, group, reason, attempts);
    handle.afterCommit(
        () ->
            listeners.notifyListeners(
                listener ->
                    listener.givenUp(message.raw(), outcome.fate(), reason, attempts, error)));
    return outcome;
  }

  private Outcome.DeadLettered settle(
      Handle handle, IncomingMessage message, MessageGroup group, Reason reason, int attempts) {
    return switch (reason) {
      case CONFLICT -> {
        boolean isRecorded = inbox.find(handle, message).isPresent();
        if (isRecorded) {
          // A different message with the same dedup key is already in the inbox. Keep its row.
          removeFromHeldCount(handle, message, group);
          yield new Outcome.DeadLettered(Fate.CONFLICT, reason, group.heldCount() > 0);
        }
        yield settleAndAdvance(handle, message, group, Fate.CONFLICT, reason, attempts);
      }
      // A misrouted message arrived in a group to which its body does not belong. Do not advance
      // that group, and do not record the dedup key in the inbox.
      case MISROUTED -> {
        removeFromHeldCount(handle, message, group);
        yield new Outcome.DeadLettered(Fate.REJECTED, reason, group.heldCount() > 0);
      }
      case STALE -> {
        inbox.settle(handle, message, Fate.STALE, attempts);
        yield new Outcome.DeadLettered(
            Fate.STALE,
            reason,
            message.isHeld() && groups.updateAfterSettlement(handle, message, group));
      }
      case ENDED, GAP -> {
        inbox.settle(handle, message, Fate.REJECTED, attempts);
        removeFromHeldCount(handle, message, group);
        yield new Outcome.DeadLettered(Fate.REJECTED, reason, false);
      }
      case ATTEMPTS, PARTLY_APPLIED, REORDERED, UNKNOWN_EFFECT ->
          settleAndAdvance(handle, message, group, Fate.DEAD_LETTERED, reason, attempts);
      case REJECTED, EARLY, BEHIND, REPLACED ->
          settleAndAdvance(handle, message, group, Fate.REJECTED, reason, attempts);
    };
  }

  @Override
  public Outcome.Settled conflict(
      Handle handle, IncomingMessage message, MessageGroup group, String difference) {
    Optional<String> error = Optional.of(difference);
    heldMessages.store(handle, message, HeldStatus.DEAD, Reason.CONFLICT, 0, error);
    history.record(handle, message, GroupEvent.CONFLICT, Reason.CONFLICT.label(), 0, difference);
    handle.afterCommit(
        () ->
            listeners.notifyListeners(
                listener ->
                    listener.givenUp(
                        message.raw(), Fate.CONFLICT, Reason.CONFLICT, 0, difference)));
    return new Outcome.DeadLettered(Fate.CONFLICT, Reason.CONFLICT, false);
  }

  private Outcome.DeadLettered settleAndAdvance(
      Handle handle,
      IncomingMessage message,
      MessageGroup group,
      Fate fate,
      Reason reason,
      int attempts) {
    inbox.settle(handle, message, fate, attempts);
    new Attempts(message.message()).delete(handle);
    return new Outcome.DeadLettered(fate, reason, groups.advancePast(handle, message, group));
  }

  private void removeFromHeldCount(Handle handle, IncomingMessage message, MessageGroup group) {
    int held = group.heldCount() - message.heldCountContribution();
    groups.change(handle, message.key(), group, group.state(), held, Optional.empty());
  }
}
