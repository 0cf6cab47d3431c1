package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.KnownMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import dev.lanekeeper.engine.internal.store.SequencePolicy;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The position of a message in the order of its group, computed from rows that were read under the
 * group's lock. Immutable.
 *
 * @param known the recorded message that this message duplicates or conflicts with
 * @param reason the reason for {@link Order#EARLY} or {@link Order#LATE}
 */
record OrderDecision(Order order, Optional<KnownMessage> known, Optional<Reason> reason) {

  enum Order {
    /** The message is next in its group, so the handler may run. */
    IN_ORDER,
    /** The message is already recorded with the same content. */
    DUPLICATE,
    /**
     * The message is a duplicate, but its group still expects its sequence number. This can happen
     * if the event was first consumed from another topic.
     */
    DUPLICATE_IN_ORDER,
    /** The dedup key or sequence number is already recorded with different content. */
    CONFLICT,
    /**
     * The group has used the sequence number, and nothing shows that the message is a duplicate.
     */
    REUSED,
    /** The message is a new event, but its group is already past its sequence number. */
    STALE,
    /** The message must wait for earlier messages of its group. */
    EARLY,
    /** The group has ended, or an operator let it continue without this message. */
    LATE
  }

  /**
   * Classifies a message. Checks for duplicates and conflicts before looking at the group's state,
   * because a redelivered message would otherwise be held twice.
   *
   * @param settled the inbox row with the message's dedup key, or else with its sequence number
   * @param held the held messages and dead letters with its dedup key
   */
  static OrderDecision of(
      SequencePolicy sequences,
      IncomingMessage message,
      MessageGroup group,
      Optional<KnownMessage> settled,
      List<KnownMessage> held) {
    Optional<KnownMessage> same = held.stream().filter(known -> known.isSame(message)).findFirst();
    if (same.isPresent()) {
      return known(Order.DUPLICATE, same.get());
    }
    OptionalLong sequence = message.message().sequence();
    boolean isNext = sequence.isPresent() && sequences.isNext(group, sequence.getAsLong());
    if (settled.isPresent()) {
      KnownMessage known = settled.get();
      if (known.isSkippedGap()) {
        return late(Reason.GAP);
      }
      if (!known.isSame(message)) {
        return known(Order.CONFLICT, known);
      }
      // If sequence numbers may have gaps, a duplicate must not advance the group while messages
      // are held, because held messages with lower numbers would become stale.
      boolean advances = isNext && (sequences.isConsecutive() || group.heldCount() == 0);
      return known(advances ? Order.DUPLICATE_IN_ORDER : Order.DUPLICATE, known);
    }
    if (!held.isEmpty()) {
      return known(Order.CONFLICT, held.get(0));
    }
    if (sequences.isReused(group, message)) {
      return new OrderDecision(Order.REUSED, Optional.empty(), Optional.empty());
    }
    if (sequence.isPresent() && sequence.getAsLong() <= group.lastSequence()) {
      // The group is past this number, but the inbox has no row for it. If the group has processed
      // a message with this number, the row was purged. This message is at least as old as the
      // group's last one, so it is a duplicate. Otherwise it is stale.
      Order order = sequences.isStale(group, sequence.getAsLong()) ? Order.STALE : Order.DUPLICATE;
      return new OrderDecision(order, Optional.empty(), Optional.empty());
    }
    return switch (group.state()) {
      case PARKED, PAUSED -> early(Reason.BEHIND);
      case ENDED -> late(Reason.ENDED);
      case OPEN, WAITING -> {
        if (sequence.isEmpty() || !sequences.isConsecutive()) {
          yield group.heldCount() > 0 ? early(Reason.BEHIND) : inOrder();
        }
        yield isNext ? inOrder() : early(Reason.EARLY);
      }
    };
  }

  private static OrderDecision inOrder() {
    return new OrderDecision(Order.IN_ORDER, Optional.empty(), Optional.empty());
  }

  private static OrderDecision known(Order order, KnownMessage known) {
    return new OrderDecision(order, Optional.of(known), Optional.empty());
  }

  private static OrderDecision early(Reason reason) {
    return new OrderDecision(Order.EARLY, Optional.empty(), Optional.of(reason));
  }

  private static OrderDecision late(Reason reason) {
    return new OrderDecision(Order.LATE, Optional.empty(), Optional.of(reason));
  }
}
