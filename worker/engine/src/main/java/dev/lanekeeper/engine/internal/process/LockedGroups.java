package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.process.transaction.MessageTransaction;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Changes message groups under their row lock (worker/design.md, G6), and notifies each {@link
 * ProcessListener} after a change of state is committed. Thread-safe.
 */
final class LockedGroups {
  /** The author name that is recorded for changes made by a worker rather than an operator. */
  static final String WORKER = "worker";

  private final Jdbi jdbi;
  private final MessageGroups groups = new MessageGroups();
  private final HeldMessages heldMessages = new HeldMessages();
  private final Inbox inbox = new Inbox();
  private final Listeners<ProcessListener> listeners;
  private final FaultPoints faults;

  LockedGroups(Jdbi jdbi, Listeners<ProcessListener> listeners, FaultPoints faults) {
    this.jdbi = jdbi;
    this.listeners = listeners;
    this.faults = faults;
  }

  /** Work that needs the lock on a group's row. */
  interface Work<T, E extends Exception> {
    T with(Handle handle, MessageGroup group) throws E;
  }

  /** Runs the work in a new transaction that has locked the group's row. */
  <T, E extends Exception> T inTransaction(GroupKey key, Work<T, E> work) throws E {
    return MessageTransaction.call(
        jdbi,
        transaction -> work.with(transaction.handle(), groups.lock(transaction.handle(), key)));
  }

  /** Runs the work in a new transaction that has locked the row of the message's group. */
  <T, E extends Exception> T inTransaction(Candidate message, Work<T, E> work) throws E {
    return MessageTransaction.call(
        jdbi, transaction -> work.with(transaction.handle(), lock(transaction.handle(), message)));
  }

  /**
   * Locks and reads the row of a message's group.
   *
   * @throws BehindDeferredException if deferred messages precede the message
   */
  MessageGroup lock(Handle handle, Candidate message) {
    IncomingMessage incoming = message.incoming();
    Optional<MessageGroup> group =
        groups.lockIfFirst(handle, incoming.key(), incoming.deferredPosition());
    if (group.isPresent()) {
      faults.passed(Step.GROUP_LOCKED);
      return group.get();
    }
    if (message.incoming().deferredPosition() == incoming.deferredPosition()) {
      throw new BehindDeferredException();
    }
    // While lockIfFirst ran, this message was deferred, or its position among the deferred messages
    // changed. lockIfFirst may have mistaken the message's own row for a predecessor, so retry with
    // the new position.
    return lock(handle, message);
  }

  /** Moves the group's sequence past a message that is settled (has a final result). */
  void advance(Handle handle, IncomingMessage message, MessageGroup group) {
    message
        .message()
        .sequence()
        .ifPresent(
            sequence ->
                groups.advance(
                    handle,
                    message.key(),
                    Math.max(group.lastSequence(), sequence),
                    message.raw().bornAt()));
  }

  /**
   * Advances a group past a settled message, and updates its state. A parked group stays parked
   * while it holds messages, so that its redrive can continue.
   *
   * @param group the group's row as it was before the message
   * @return whether held messages are left
   */
  boolean advancePast(Handle handle, IncomingMessage message, MessageGroup group) {
    GroupKey key = message.key();
    advance(handle, message, group);
    if (message.endsGroup()) {
      // This message ends the group, so the remaining held messages become dead letters.
      heldMessages
          .deadLetterRemaining(handle, key, message.heldPosition())
          .forEach(position -> inbox.settleDead(handle, key, position, Fate.REJECTED));
      change(handle, key, group, GroupState.ENDED, 0, Optional.empty());
      return false;
    }
    return updateAfterSettlement(handle, message, group);
  }

  /**
   * Updates the state and the number of held messages after a message was settled.
   *
   * @return whether held messages are left
   */
  boolean updateAfterSettlement(Handle handle, IncomingMessage message, MessageGroup group) {
    int left = group.heldCount() - message.heldCountContribution();
    GroupState held = group.state() == GroupState.PARKED ? GroupState.PARKED : GroupState.WAITING;
    change(
        handle, message.key(), group, left == 0 ? GroupState.OPEN : held, left, Optional.empty());
    return left > 0;
  }

  /** Updates the state of a group and its number of held messages, if they have changed. */
  void change(
      Handle handle,
      GroupKey key,
      MessageGroup group,
      GroupState state,
      int heldCount,
      Optional<String> reason) {
    if (state != group.state()) {
      groups.change(handle, key, state, heldCount, reason, WORKER);
      handle.afterCommit(
          () ->
              listeners.notifyListeners(
                  listener -> listener.groupChanged(key, group.state(), state, reason)));
    } else if (heldCount != group.heldCount()) {
      groups.adjustHeldCount(handle, key, heldCount - group.heldCount());
    }
  }
}
