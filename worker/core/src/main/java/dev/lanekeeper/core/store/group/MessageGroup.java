package dev.lanekeeper.core.store.group;

import dev.lanekeeper.core.store.Origin;
import dev.lanekeeper.core.store.held.Reason;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The row of a message group, and its state machine: each transition returns the next row
 * (worker/design.md, "Group states"). Immutable, and valid only while the transaction that read it
 * holds the row's lock.
 *
 * @param firstSequence the number with which the group started, if that is recorded
 * @param lastSequence the highest sequence number with a final result; initially 0, or -1 while the
 *     group waits for sequence number 0
 * @param sentMillis the latest send time of a settled message with a sequence number, by the
 *     producer's clock; 0 if it is unknown
 * @param heldCount the number of held messages
 * @param reason why the group needs an operator
 * @param origin the queue and send time of the newest applied message
 */
public record MessageGroup(
    GroupState state,
    OptionalLong firstSequence,
    long lastSequence,
    long sentMillis,
    int heldCount,
    Optional<String> reason,
    Optional<Origin> origin) {

  /** A group that has had no message. */
  public static final MessageGroup NEW =
      new MessageGroup(
          GroupState.OPEN, OptionalLong.empty(), 0, 0, 0, Optional.empty(), Optional.empty());

  /** Returns whether the group's first sequence number has been determined. */
  public boolean hasStarted() {
    return lastSequence != 0 || firstSequence.isPresent();
  }

  /** Returns whether workers process the group's messages. */
  public boolean isActive() {
    return state == GroupState.OPEN || state == GroupState.WAITING;
  }

  public boolean isParkedFor(Reason why) {
    return state == GroupState.PARKED && reason.equals(Optional.of(why.label()));
  }

  /**
   * Returns the row after an action.
   *
   * @throws IllegalStateException if the state does not allow the action
   */
  public MessageGroup after(GroupAction action) {
    if (!action.isPossibleIn(state)) {
      throw new IllegalStateException(action + " is not possible in the state " + state);
    }
    return switch (action) {
      case PAUSE -> with(GroupState.PAUSED, heldCount, Optional.of("operator"));
      case TIME_OUT -> park(Reason.GAP.label());
      case RESUME, REOPEN, RESTART, UNPARK ->
          with(heldCount > 0 ? GroupState.WAITING : GroupState.OPEN, heldCount, Optional.empty());
    };
  }

  /** Returns the row after a further message was held. */
  public MessageGroup hold() {
    return with(state == GroupState.OPEN ? GroupState.WAITING : state, heldCount + 1, reason);
  }

  /** Returns the row of the parked group. A paused group stays paused. */
  public MessageGroup park(String why) {
    return state == GroupState.PAUSED ? this : with(GroupState.PARKED, heldCount, Optional.of(why));
  }

  /**
   * Returns the row after a message was settled or moved, and some messages are no longer held. A
   * parked group stays parked while it holds messages, so that no new message overtakes them.
   */
  public MessageGroup release(int messages) {
    boolean opens =
        heldCount == messages && (state == GroupState.WAITING || state == GroupState.PARKED);
    return opens ? with(GroupState.OPEN, 0, Optional.empty()) : addHeld(-messages);
  }

  /** Returns the row after its last message. Held messages become dead letters. */
  public MessageGroup end() {
    return with(GroupState.ENDED, 0, Optional.empty());
  }

  /** Returns the row with more or fewer held messages, in the same state. */
  public MessageGroup addHeld(int messages) {
    return with(state, heldCount + messages, reason);
  }

  /** Returns the row of a group whose sequence starts with the given number. */
  public MessageGroup startAt(long first) {
    return new MessageGroup(
        state, OptionalLong.of(first), first - 1, sentMillis, heldCount, reason, origin);
  }

  /** Returns the row after a sequence number has got its final result. */
  public MessageGroup pass(long sequence, long sentAtMillis) {
    return at(Math.max(lastSequence, sequence), Math.max(sentMillis, sentAtMillis), origin);
  }

  /** Returns the row that expects the given sequence number again. */
  public MessageGroup expect(long sequence) {
    return at(sequence - 1, sentMillis, origin);
  }

  /** Returns the row after a message was applied in order. */
  public MessageGroup from(Origin newest) {
    return at(lastSequence, sentMillis, Optional.of(newest));
  }

  private MessageGroup at(long last, long sent, Optional<Origin> newest) {
    return new MessageGroup(state, firstSequence, last, sent, heldCount, reason, newest);
  }

  private MessageGroup with(GroupState next, int held, Optional<String> why) {
    return new MessageGroup(next, firstSequence, lastSequence, sentMillis, held, why, origin);
  }
}
