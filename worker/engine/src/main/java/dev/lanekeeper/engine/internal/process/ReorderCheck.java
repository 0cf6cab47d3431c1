package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.store.GroupEvent;
import dev.lanekeeper.engine.internal.store.GroupHistory;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.HeldRow;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Reports messages that were overtaken: their group moved to another queue, and a later message was
 * applied first. {@code FastPath}, the shortcut for ordinary messages, does not apply overtaken
 * ones, so they always reach this check. A group stores the {@link Origin} (queue and send time) of
 * its newest message, so that every late message is reported, not only the first. Callers hold the
 * group's lock. Thread-safe.
 */
final class ReorderCheck {
  private final MessageGroups groups = new MessageGroups();
  private final HeldMessages heldMessages = new HeldMessages();
  private final GroupHistory history = new GroupHistory();
  private final OnReordered policy;
  private final ParkPolicy park;
  private final Listeners<ProcessListener> listeners;

  ReorderCheck(OnReordered policy, ParkPolicy park, Listeners<ProcessListener> listeners) {
    this.policy = policy;
    this.park = park;
    this.listeners = listeners;
  }

  /**
   * Parks the group if its next message was overtaken and the {@link OnReordered} policy forbids
   * applying it.
   */
  Optional<Outcome> parkIfOvertaken(Handle handle, IncomingMessage message, MessageGroup group) {
    if (policy != OnReordered.PARK || !isOvertaken(message, group)) {
      return Optional.empty();
    }
    String explanation = report(handle, message, group);
    Outcome parked = park.settle(handle, message, group, Reason.REORDERED, 0, explanation);
    // If the group was already parked, a redrive stops at this message. Update the group's reason,
    // so that the operator sees why.
    if (group.state() == GroupState.PARKED) {
      groups.change(
          handle,
          message.key(),
          GroupState.PARKED,
          group.heldCount(),
          Optional.of(Reason.REORDERED.label()),
          LockedGroups.WORKER);
    }
    return Optional.of(parked);
  }

  /**
   * Reports a message that this transaction applies, if it was overtaken. Otherwise stores its
   * origin in the group's row.
   */
  void applied(Handle handle, IncomingMessage message, MessageGroup group) {
    if (isOvertaken(message, group)) {
      report(handle, message, group);
    } else {
      message.origin().ifPresent(origin -> groups.setOrigin(handle, message.key(), origin));
    }
  }

  /**
   * Does the same as {@link #applied} for a held message, unless its group was parked because this
   * message was overtaken. Such a message has already been reported, and an operator has decided to
   * apply it. The group's other overtaken messages then get the reason {@link Reason#REORDERED}, so
   * that the redrive applies them too.
   */
  void appliedHeld(Handle handle, IncomingMessage message, MessageGroup group, HeldRow row) {
    boolean hasParkedGroup =
        row.message().reason() == Reason.REORDERED && row.message().lastError().isPresent();
    if (hasParkedGroup) {
      group
          .origin()
          .ifPresent(
              newest -> heldMessages.markOvertaken(handle, message.key(), row.position(), newest));
    } else {
      applied(handle, message, group);
    }
  }

  private static boolean isOvertaken(IncomingMessage message, MessageGroup group) {
    return message
        .origin()
        .flatMap(origin -> group.origin().filter(origin::isOvertakenBy))
        .isPresent();
  }

  private String report(Handle handle, IncomingMessage message, MessageGroup group) {
    String explanation =
        "it was sent to "
            + message.origin().orElseThrow()
            + ", but a message that was sent to "
            + group.origin().orElseThrow()
            + " is already applied";
    history.record(handle, message, GroupEvent.REORDERED, "", 0, explanation);
    handle.afterCommit(
        () ->
            listeners.notifyListeners(
                listener -> listener.reordered(message.message(), explanation)));
    return explanation;
  }
}
