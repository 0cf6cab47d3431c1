package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.common.Listeners;
import dev.lanekeeper.engine.internal.fault.FaultPoints;
import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.process.failure.GroupFullException;
import dev.lanekeeper.engine.internal.store.Attempts;
import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.FirstSequence;
import dev.lanekeeper.engine.internal.store.GroupEvent;
import dev.lanekeeper.engine.internal.store.GroupHistory;
import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldKeys;
import dev.lanekeeper.engine.internal.store.HeldMessages;
import dev.lanekeeper.engine.internal.store.HeldRow;
import dev.lanekeeper.engine.internal.store.HeldStatus;
import dev.lanekeeper.engine.internal.store.Inbox;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.KnownMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.MessageGroups;
import dev.lanekeeper.engine.internal.store.Reason;
import dev.lanekeeper.engine.internal.store.SettledOffsets;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jdbi.v3.core.Handle;

/**
 * The general procedure for recording a message, which covers the cases that the optimized {@code
 * FastPath} refuses. Under the group's row lock, it looks up earlier records of the message, checks
 * the order, and settles messages that need no handler. To settle a message is to record its fate.
 * Thread-safe.
 */
final class InboxTransaction {
  private final Inbox inbox = new Inbox();
  private final HeldMessages heldMessages = new HeldMessages();
  private final GroupHistory history = new GroupHistory();
  private final HeldKeys heldKeys = new HeldKeys();
  private final MessageGroups groupRows = new MessageGroups();
  private final LockedGroups groups;
  private final FailurePolicy policy;
  private final ParkPolicy park;
  private final DeadLetterPolicy deadLetter;
  private final ReorderCheck reorderCheck;
  private final Processing.Rules rules;
  private final Listeners<ProcessListener> listeners;
  private final FaultPoints faults;

  /**
   * @param policy settles messages that cannot be applied
   * @param park keeps messages whose sequence number was used before, regardless of the policy
   * @param deadLetter settles messages that arrive after their group has ended or moved past them,
   *     regardless of the policy
   */
  InboxTransaction(
      LockedGroups groups,
      FailurePolicy policy,
      ParkPolicy park,
      DeadLetterPolicy deadLetter,
      ReorderCheck reorderCheck,
      Processing.Rules rules,
      Listeners<ProcessListener> listeners,
      FaultPoints faults) {
    this.groups = groups;
    this.policy = policy;
    this.park = park;
    this.deadLetter = deadLetter;
    this.reorderCheck = reorderCheck;
    this.rules = rules;
    this.listeners = listeners;
    this.faults = faults;
  }

  /**
   * Settles a delivered message that is not next in its group. Returns empty if the message is next
   * and its handler may run.
   */
  Optional<Outcome> settleUnlessNext(Handle handle, IncomingMessage message, MessageGroup row) {
    // With --first-sequence any, the first message to arrive determines the group's first sequence
    // number. If the group has held messages, they arrived earlier, so this message must not
    // determine that number.
    boolean mayStart =
        row.heldCount() == 0
            || rules.sequences().first() != FirstSequence.ANY
            || !rules.sequences().isConsecutive();
    MessageGroup group = mayStart ? startSequence(handle, message, row) : row;
    OrderDecision decision =
        OrderDecision.of(
            rules.sequences(),
            message,
            group,
            settledBefore(handle, message, group),
            held(handle, message));
    return switch (decision.order()) {
      case IN_ORDER ->
          ignoreIfUnwanted(handle, message, group)
              .or(() -> reorderCheck.parkIfOvertaken(handle, message, group));
      case STALE -> Optional.of(stale(handle, message, group));
      case REUSED -> Optional.of(keepReused(handle, message, group));
      case DUPLICATE -> Optional.of(duplicate(handle, message, decision.known(), false));
      case DUPLICATE_IN_ORDER ->
          Optional.of(
              duplicate(handle, message, decision.known(), skipDuplicate(handle, message, group)));
      case CONFLICT ->
          Optional.of(
              policy.conflict(
                  handle, message, group, decision.known().orElseThrow().difference(message)));
      case EARLY -> Optional.of(hold(handle, message, group, decision.reason().orElseThrow()));
      case LATE -> Optional.of(refuse(handle, message, group, decision.reason().orElseThrow()));
    };
  }

  /**
   * Settles the next held message without the handler in three cases: the group has already passed
   * its sequence number (it is stale or reused), its type is ignored, or it has no sequence number
   * and a message that was sent after it has already been applied.
   *
   * @param mayBeLate whether an operator has decided to apply it out of order
   * @return empty if its handler has to run
   */
  Optional<Outcome> skipHeld(
      Handle handle, IncomingMessage message, MessageGroup row, boolean mayBeLate) {
    MessageGroup group = startSequence(handle, message, row);
    if (rules.sequences().isReused(group, message)) {
      return Optional.of(keepReused(handle, message, group));
    }
    OptionalLong sequence = message.message().sequence();
    return sequence.isPresent() && rules.sequences().isStale(group, sequence.getAsLong())
        ? Optional.of(stale(handle, message, group))
        : ignoreIfUnwanted(handle, message, group)
            .or(
                () ->
                    mayBeLate
                        ? Optional.empty()
                        : reorderCheck.parkIfOvertaken(handle, message, group));
  }

  /** Sets the group's first sequence number, if this is the group's first numbered message. */
  MessageGroup startSequence(Handle handle, IncomingMessage message, MessageGroup group) {
    OptionalLong sequence = message.message().sequence();
    OptionalLong first =
        sequence.isPresent()
            ? rules.sequences().start(group, sequence.getAsLong())
            : OptionalLong.empty();
    return first.isPresent() ? groupRows.start(handle, message.key(), first.getAsLong()) : group;
  }

  private Optional<Outcome> ignoreIfUnwanted(
      Handle handle, IncomingMessage message, MessageGroup group) {
    if (!message.decoded().isIgnored()) {
      return Optional.empty();
    }
    recordSkipped(handle, rules.inboxBody().of(message), Fate.IGNORED);
    return Optional.of(
        new Outcome.Skipped(Fate.IGNORED, groups.advancePast(handle, message, group)));
  }

  /**
   * Settles a stale message and stores its body. If sequence numbers may have gaps, a newer message
   * has superseded this one, so it is skipped. If they must be consecutive, no event may be
   * skipped, so the message becomes a dead letter that an operator can replay.
   */
  private Outcome stale(Handle handle, IncomingMessage message, MessageGroup group) {
    Fate fate = message.decoded().isIgnored() ? Fate.IGNORED : Fate.STALE;
    if (fate == Fate.STALE && rules.sequences().isConsecutive()) {
      return deadLetter.settle(
          handle,
          message,
          group,
          Reason.STALE,
          0,
          "its id is unknown, but the group is already past its sequence number. If several"
              + " counters share a group, use --sequence-rule none");
    }
    recordSkipped(handle, message, fate);
    return new Outcome.Skipped(
        fate, message.isHeld() && groups.updateAfterSettlement(handle, message, group));
  }

  /** Keeps a message as a conflict, and parks its group so that later numbers are not applied. */
  private Outcome keepReused(Handle handle, IncomingMessage message, MessageGroup group) {
    return park.conflict(
        handle,
        message,
        group,
        "its group has already used its sequence number, but the inbox no longer shows for which"
            + " event. It was sent after the group's last message, so the numbers may have started"
            + " again");
  }

  private void recordSkipped(Handle handle, IncomingMessage message, Fate fate) {
    SettledOffsets.record(handle, message.message().consumerGroup(), message.raw());
    inbox.settle(handle, message, fate, 0);
    new Attempts(message.message()).delete(handle);
    message
        .heldPosition()
        .ifPresent(position -> heldMessages.remove(handle, message.key(), position));
  }

  /** Finds the inbox row with the message's dedup key, or else with its sequence number. */
  Optional<KnownMessage> settledBefore(
      Handle handle, IncomingMessage incoming, MessageGroup group) {
    Message message = incoming.message();
    boolean isBehind =
        rules.sequences().isConsecutive()
            && message.sequence().isPresent()
            && message.sequence().getAsLong() <= group.lastSequence();
    return inbox
        .find(handle, incoming)
        .or(
            () ->
                isBehind
                    ? inbox.findBySequence(handle, incoming.key(), message.sequence().getAsLong())
                    : Optional.empty());
  }

  private List<KnownMessage> held(Handle handle, IncomingMessage message) {
    return heldMessages.find(handle, message.key(), message.message().dedupKey()).stream()
        .map(KnownMessage::held)
        .toList();
  }

  private Outcome duplicate(
      Handle handle, IncomingMessage message, Optional<KnownMessage> known, boolean moreHeld) {
    SettledOffsets.record(handle, message.message().consumerGroup(), message.raw());
    boolean isAnotherCopy = known.filter(copy -> copy.isAnotherCopy(message)).isPresent();
    history.record(
        handle,
        message,
        GroupEvent.DUPLICATE,
        isAnotherCopy ? "sent again" : "delivered again",
        0,
        "");
    if (isAnotherCopy) {
      handle.afterCommit(
          () -> listeners.notifyListeners(listener -> listener.resent(message.message())));
    }
    return new Outcome.Duplicate(known.flatMap(KnownMessage::result), moreHeld);
  }

  private boolean skipDuplicate(Handle handle, IncomingMessage message, MessageGroup group) {
    return switch (group.state()) {
      case OPEN, WAITING -> groups.advancePast(handle, message, group);
      case PARKED, PAUSED -> {
        groups.advance(handle, message, group);
        yield false;
      }
      case ENDED -> false;
    };
  }

  /** Stores a message after the held messages of its group. */
  Outcome hold(Handle handle, IncomingMessage message, MessageGroup group, Reason reason) {
    GroupKey key = message.key();
    // Even at its limit of held messages, a group must accept the missing message that it is
    // parked for, or it could never continue.
    boolean closesGap =
        group.reason().equals(Optional.of(Reason.GAP.label()))
            && message.message().sequence().orElse(-1) == group.lastSequence() + 1;
    if (group.heldCount() >= rules.maxHeld() && !closesGap) {
      listeners.notifyListeners(listener -> listener.groupFull(key));
      throw new GroupFullException(key, group.heldCount());
    }
    if (group.heldCount() > 0 && !rules.sequences().isConsecutive()) {
      // Messages that were held while --sequence-rule was still "consecutive" must stop waiting
      // for missing numbers, or this message would overtake them.
      heldKeys.stopWaitingForGaps(handle, key);
    }
    int started = new Attempts(message.message()).read(handle).started();
    heldMessages.store(handle, message, HeldStatus.HELD, reason, started, Optional.empty());
    history.record(handle, message, GroupEvent.HELD, reason.label(), started, "");
    GroupState state = group.state() == GroupState.OPEN ? GroupState.WAITING : group.state();
    groups.change(handle, key, group, state, group.heldCount() + 1, Optional.empty());
    handle.afterCommit(() -> faults.passed(Step.HELD));
    return new Outcome.Held(reason);
  }

  private Outcome refuse(
      Handle handle, IncomingMessage message, MessageGroup group, Reason reason) {
    String error =
        reason == Reason.ENDED
            ? "the message group had ended before"
            : "an operator continued the message group without it";
    return deadLetter.settle(handle, message, group, reason, 0, error);
  }

  /**
   * Records the next message of a group as applied. Its handler must run in this transaction.
   *
   * @return the outcome, which is valid only after the handler has run and the transaction has
   *     committed
   */
  Outcome apply(Handle handle, IncomingMessage message, MessageGroup group, int attempt) {
    reorderCheck.applied(handle, message, group);
    return recordApplied(handle, message, group, attempt);
  }

  /**
   * Records a held message as applied, like {@link #apply}, and removes it from the held messages.
   */
  Outcome applyHeld(
      Handle handle, IncomingMessage message, MessageGroup group, HeldRow row, int attempt) {
    reorderCheck.appliedHeld(handle, message, group, row);
    Outcome applied = recordApplied(handle, message, group, attempt);
    heldMessages.remove(handle, message.key(), row.position());
    return applied;
  }

  private Outcome recordApplied(
      Handle handle, IncomingMessage message, MessageGroup group, int attempt) {
    inbox.settle(handle, rules.inboxBody().of(message), Fate.APPLIED, attempt);
    return new Outcome.Applied(groups.advancePast(handle, message, group));
  }

  /** Settles a held message as a duplicate of one that was settled in the meantime. */
  Outcome drop(Handle handle, IncomingMessage message, MessageGroup group, KnownMessage known) {
    history.record(handle, message, GroupEvent.DUPLICATE, "held", 0, "");
    return new Outcome.Duplicate(known.result(), groups.advancePast(handle, message, group));
  }

  /** Settles the next message of a group without applying it. */
  Outcome giveUp(
      Handle handle,
      IncomingMessage message,
      MessageGroup group,
      Reason reason,
      int attempts,
      String error) {
    return policy.settle(handle, message, group, reason, attempts, error);
  }
}
