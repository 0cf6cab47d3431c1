package dev.lanekeeper.core.process;

import static java.util.Objects.requireNonNullElse;

import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.config.OnReordered;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.process.failure.GroupFullException;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.Origin;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.group.MessageGroup;
import dev.lanekeeper.core.store.group.SequencePolicy;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import dev.lanekeeper.core.store.inbox.KnownMessage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides the fate of a message, and the next row of its group, from rows that were read under the
 * group's lock. Pure functions: {@link GroupOrder} reads the rows, and {@link GroupStore} writes
 * the decision.
 *
 * @param maxHeld the maximum number of held messages in one group
 */
record GroupRules(
    SequencePolicy sequences, OnExhausted onExhausted, OnReordered onReordered, int maxHeld) {

  /**
   * What is recorded about a message.
   *
   * @param settled the inbox row with its dedup key, or else with its sequence number
   * @param held the held messages and dead letters of its group with its dedup key
   */
  record Known(Optional<KnownMessage> settled, List<KnownMessage> held) {
    static final Known NOTHING = new Known(Optional.empty(), List.of());
  }

  /** Returns the row with its first sequence number, if this message determines that number. */
  MessageGroup start(MessageGroup group, IncomingMessage message) {
    // With --first-sequence any, the first message to arrive determines the number. If the group
    // has held messages, they arrived earlier.
    boolean isFirst =
        message.isHeld()
            || group.heldCount() == 0
            || sequences.first() != FirstSequence.ANY
            || !sequences.isConsecutive();
    OptionalLong sequence = message.sequence();
    OptionalLong first =
        isFirst && sequence.isPresent()
            ? sequences.start(group, sequence.getAsLong())
            : OptionalLong.empty();
    return first.isPresent() ? group.startAt(first.getAsLong()) : group;
  }

  /**
   * Decides about a delivered message. Known messages come first, then the state of the group,
   * because a redelivered message would otherwise be held twice.
   *
   * @throws GroupFullException if the message must be held, and the group has reached its limit
   */
  Decision arrive(MessageGroup group, IncomingMessage message, Known known) {
    OptionalLong sequence = message.sequence();
    boolean isNext = sequence.isPresent() && sequences.isNext(group, sequence.getAsLong());
    Optional<KnownMessage> copy =
        known.held().stream().filter(it -> it.isSame(message)).findFirst();
    if (copy.isPresent()) {
      return duplicate(group, message, copy, false);
    }
    if (known.settled().isPresent()) {
      KnownMessage settled = known.settled().get();
      if (settled.isSkippedGap()) {
        return refuse(group, Reason.GAP, "an operator continued the message group without it");
      }
      // The group still expects the number if the event first came from another topic. If numbers
      // may have gaps, passing it would make held messages with lower numbers stale.
      boolean passes = isNext && (sequences.isConsecutive() || group.heldCount() == 0);
      return settled.isSame(message)
          ? duplicate(group, message, known.settled(), passes)
          : conflict(group, message, settled.difference(message), onExhausted);
    }
    if (!known.held().isEmpty()) {
      return conflict(group, message, known.held().get(0).difference(message), onExhausted);
    }
    if (sequence.isPresent() && sequence.getAsLong() <= group.lastSequence()) {
      // If the number is neither reused nor stale, its event was forgotten.
      return passed(group, message)
          .orElseGet(() -> duplicate(group, message, Optional.empty(), false));
    }
    return switch (group.state()) {
      case PARKED, PAUSED -> hold(group, message, Reason.BEHIND);
      case ENDED -> refuse(group, Reason.ENDED, "the message group had ended before");
      case OPEN, WAITING -> {
        if (sequence.isEmpty() || !sequences.isConsecutive()) {
          yield group.heldCount() > 0 ? hold(group, message, Reason.BEHIND) : next(group, message);
        }
        yield isNext ? next(group, message) : hold(group, message, Reason.EARLY);
      }
    };
  }

  /**
   * Returns the row after a message that is not known, if it is simply next in an open group.
   *
   * @param row the group's row; null if it has none yet
   */
  Optional<MessageGroup> advanceIfNext(@Nullable MessageGroup row, IncomingMessage incoming) {
    OptionalLong sequence = incoming.sequence();
    MessageGroup group = start(requireNonNullElse(row, MessageGroup.NEW), incoming);
    if (row == null && sequence.isPresent() && sequences.canStartGroup(incoming.message())) {
      group = group.startAt(sequence.getAsLong());
    }
    if (group.state() != GroupState.OPEN || holds(group)) {
      return Optional.empty();
    }
    return ifPlainlyApplied(arrive(group, incoming, Known.NOTHING));
  }

  /** Does the same for the first held message of a group. */
  Optional<MessageGroup> advanceIfNext(
      MessageGroup row, IncomingMessage message, Source.Stored source) {
    MessageGroup group = start(row, message);
    return source.row().message().waitsAfter(row.lastSequence()) || mayBeTaken(group, message)
        ? Optional.empty()
        : ifPlainlyApplied(resume(group, message, source, Known.NOTHING));
  }

  /** Returns whether the inbox may have another event with the message's sequence number. */
  boolean mayBeTaken(MessageGroup group, IncomingMessage message) {
    return sequences.isConsecutive()
        && message.sequence().orElse(Long.MAX_VALUE) <= group.lastSequence();
  }

  private static Optional<MessageGroup> ifPlainlyApplied(Decision decision) {
    return decision.runsHandler() && decision.overtaking().isEmpty()
        ? Optional.of(decision.next())
        : Optional.empty();
  }

  /**
   * Decides about a message that is in the inbox, if it is a duplicate that leaves its group as it
   * is.
   */
  Optional<Decision> ifPlainDuplicate(
      @Nullable MessageGroup row, IncomingMessage message, KnownMessage settled) {
    return Optional.ofNullable(row)
        .map(group ->
            arrive(start(group, message), message, new Known(Optional.of(settled), List.of())))
        .filter(decision ->
            decision.outcome() instanceof Outcome.Duplicate && decision.next().equals(row));
  }

  /** Decides about the first held message of a group that does not wait for a predecessor. */
  Decision resume(MessageGroup group, IncomingMessage message, Source.Stored source, Known known) {
    HeldMessage held = source.row().message();
    if (known.settled().isPresent()) {
      KnownMessage settled = known.settled().get();
      if (!settled.isSame(message)) {
        String difference = settled.difference(message);
        return giveUp(group, message, Reason.CONFLICT, difference, true).after(held.attempts());
      }
      MessageGroup next = advance(group, message);
      return new Decision(new Outcome.Duplicate(settled.result(), holds(next)), next, false, "held")
          .differing(settled.ignoredDifference(message));
    }
    // A skipped head or a resumed group is no approval to repeat the stored part of this message.
    if (held.reason() == Reason.PARTLY_APPLIED && !(source instanceof Source.Redrive)) {
      return park(group, message, held.reason(), held.lastError().orElse(""))
          .after(held.attempts());
    }
    // An operator who redrives an overtaken message has decided to apply it out of order.
    boolean mayBeLate = source instanceof Source.Redrive && held.reason() == Reason.REORDERED;
    return passed(group, message)
        .orElseGet(() ->
            next(group, message, mayBeLate ? OnReordered.APPLY : onReordered, hasParked(held)));
  }

  /** Returns whether the message has parked its group because it was overtaken. */
  static boolean hasParked(HeldMessage message) {
    return message.reason() == Reason.REORDERED && message.lastError().isPresent();
  }

  /**
   * Decides about the next message of a group if it cannot be applied. In a redrive it stays held.
   *
   * @param isInInbox whether the inbox has another message with the same dedup key
   */
  Decision giveUp(
      MessageGroup group, IncomingMessage message, Reason reason, String error, boolean isInInbox) {
    if (onExhausted == OnExhausted.PARK || !group.isActive()) {
      return park(group, message, reason, error);
    }
    // A misrouted message does not belong to this group, and may be sent again to the right one.
    boolean passes = reason != Reason.MISROUTED && !isInInbox;
    MessageGroup next =
        passes ? advance(group, message) : group.release(message.heldCountContribution());
    Fate fate = fate(reason, Fate.DEAD_LETTERED);
    return new Decision(new Outcome.DeadLettered(fate, reason, holds(next)), next, passes, error);
  }

  /** Holds a message that blocks its group, and parks the group unless it is paused. */
  Decision park(MessageGroup group, IncomingMessage message, Reason reason, String error) {
    MessageGroup next = group.addHeld(1 - message.heldCountContribution());
    boolean isHead = group.isActive() || message.isHeld() || reason == Reason.PARTLY_APPLIED;
    // A redrive only leaves its message held; its rejection or conflict was counted before.
    Fate fate = message.isHeld() && !group.isActive() ? Fate.HELD : fate(reason, Fate.HELD);
    return new Decision(
        new Outcome.Parked(fate, reason), isHead ? next.park(reason.label()) : next, false, error);
  }

  /** Holds a message behind the held messages of its group. */
  Decision hold(MessageGroup group, IncomingMessage message, Reason reason) {
    // Even at its limit, a group must accept the missing message that it is parked for.
    boolean closesGap =
        group.isParkedFor(Reason.GAP) && message.sequence().orElse(-1) == group.lastSequence() + 1;
    if (group.heldCount() >= maxHeld && !closesGap) {
      throw new GroupFullException(message.key(), group.heldCount());
    }
    return new Decision(new Outcome.Held(reason), group.hold(), false, "");
  }

  private Decision next(MessageGroup group, IncomingMessage message) {
    return next(group, message, onReordered, false);
  }

  /**
   * Decides about a message whose turn has come. It was overtaken if its group has moved to another
   * queue, and a later message was applied first. A sequence number overrules the send times.
   */
  private Decision next(
      MessageGroup group, IncomingMessage message, OnReordered policy, boolean isReported) {
    MessageGroup next = advance(group, message);
    if (message.decoded().isIgnored()) {
      return new Decision(new Outcome.Skipped(Fate.IGNORED, holds(next)), next, true, "");
    }
    Outcome.Applied applied = new Outcome.Applied(holds(next));
    Optional<Origin> origin = message.origin();
    if (message.sequence().isPresent()
        || origin.flatMap(own -> group.origin().filter(own::isOvertakenBy)).isEmpty()) {
      return new Decision(applied, origin.map(next::from).orElse(next), true, "");
    }
    String explanation =
        "it was sent to "
            + origin.orElseThrow()
            + ", but a message that was sent to "
            + group.origin().orElseThrow()
            + " is already applied";
    if (policy == OnReordered.PARK) {
      return park(group, message, Reason.REORDERED, explanation).overtaken(explanation);
    }
    Decision late = new Decision(applied, next, true, "");
    return isReported ? late : late.overtaken(explanation);
  }

  /** Decides about an unknown message whose number is reused or stale. */
  private Optional<Decision> passed(MessageGroup group, IncomingMessage message) {
    if (sequences.isReused(group, message)) {
      String error =
          "its group has already used its sequence number, but the inbox no longer shows for which"
              + " event. It was sent after the group's last message, so the numbers may have"
              + " started again";
      return Optional.of(conflict(group, message, error, OnExhausted.PARK));
    }
    OptionalLong sequence = message.sequence();
    if (sequence.isEmpty() || !sequences.isStale(group, sequence.getAsLong())) {
      return Optional.empty();
    }
    MessageGroup next = message.isHeld() ? group.release(1) : group;
    boolean more = message.isHeld() && holds(next);
    // If numbers may have gaps, a newer message has superseded this one. Otherwise no event may be
    // skipped, so it becomes a dead letter that an operator can replay.
    Fate fate = message.decoded().isIgnored() ? Fate.IGNORED : Fate.STALE;
    return Optional.of(
        new Decision(
            fate == Fate.STALE && sequences.isConsecutive()
                ? new Outcome.DeadLettered(fate, Reason.STALE, more)
                : new Outcome.Skipped(fate, more),
            next,
            true,
            "its id is unknown, but the group is already past its sequence number. "
                + StoredAdvice.SEVERAL_COUNTERS));
  }

  /** Decides about a message that contradicts a stored one. An ended group is not reopened. */
  private Decision conflict(
      MessageGroup group, IncomingMessage message, String difference, OnExhausted policy) {
    return policy == OnExhausted.PARK && group.state() != GroupState.ENDED
        ? park(group, message, Reason.CONFLICT, difference)
        : new Decision(
            new Outcome.DeadLettered(Fate.CONFLICT, Reason.CONFLICT, false),
            group,
            false,
            difference);
  }

  private static Decision refuse(MessageGroup group, Reason reason, String error) {
    return new Decision(new Outcome.DeadLettered(Fate.REJECTED, reason, false), group, true, error);
  }

  private static Decision duplicate(
      MessageGroup group, IncomingMessage message, Optional<KnownMessage> known, boolean passes) {
    MessageGroup next = group;
    if (passes && group.state() != GroupState.ENDED) {
      next = group.isActive() ? advance(group, message) : pass(group, message);
    }
    boolean isResent = known.filter(copy -> copy.isAnotherCopy(message)).isPresent();
    return new Decision(
            new Outcome.Duplicate(
                known.flatMap(KnownMessage::result), passes && group.isActive() && holds(next)),
            next,
            false,
            isResent ? Decision.SENT_AGAIN : "delivered again")
        .differing(known.flatMap(copy -> copy.ignoredDifference(message)));
  }

  /** Returns the row after the next message has got its final result. */
  private static MessageGroup advance(MessageGroup group, IncomingMessage message) {
    MessageGroup next = pass(group, message);
    return message.endsGroup() ? next.end() : next.release(message.heldCountContribution());
  }

  private static MessageGroup pass(MessageGroup group, IncomingMessage message) {
    OptionalLong sequence = message.sequence();
    return sequence.isPresent() ? group.pass(sequence.getAsLong(), message.sentMillis()) : group;
  }

  private static boolean holds(MessageGroup group) {
    return group.heldCount() > 0;
  }

  private static Fate fate(Reason reason, Fate otherwise) {
    if (reason == Reason.REJECTED || reason == Reason.MISROUTED) {
      return Fate.REJECTED;
    }
    return reason == Reason.CONFLICT ? Fate.CONFLICT : otherwise;
  }
}
