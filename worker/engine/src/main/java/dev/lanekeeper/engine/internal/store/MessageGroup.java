package dev.lanekeeper.engine.internal.store;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * The row of a message group: its progress and state. Immutable, and valid only while the
 * transaction that read it holds the row's lock.
 *
 * @param firstSequence the number with which the group started, if that is recorded
 * @param lastSequence the highest sequence number with a final result; initially 0, or -1 while the
 *     group waits for sequence number 0
 * @param sentMillis the latest send time of a settled message with a sequence number, by the
 *     producer's clock; 0 if it is unknown
 * @param heldCount the number of held messages
 * @param reason why the group needs an operator
 * @param origin the queue and send time of the newest applied message without a sequence number
 */
public record MessageGroup(
    GroupState state,
    OptionalLong firstSequence,
    long lastSequence,
    long sentMillis,
    int heldCount,
    Optional<String> reason,
    Optional<Origin> origin) {

  /** Returns whether the group's first sequence number has been determined. */
  boolean hasStarted() {
    return lastSequence != 0 || firstSequence.isPresent();
  }
}
