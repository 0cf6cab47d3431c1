package dev.lanekeeper.worker.store;

import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldStatus;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import java.util.Optional;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.mapper.PropagateNull;

/**
 * The database rows that {@code verify} has found for one sent message. Immutable.
 *
 * @param number the index of the message in the chunk that was looked up
 * @param inbox its row in the inbox
 * @param held its row among the held messages and dead letters
 * @param group its message group
 */
public record MessageRecord(
    int number,
    @Nested Optional<InboxEntry> inbox,
    @Nested("held") Optional<HeldEntry> held,
    @Nested Optional<Group> group,
    boolean isDeferred) {

  /** Returns whether no table has the message. */
  public boolean isMissing() {
    return inbox.isEmpty() && held.isEmpty() && !isDeferred;
  }

  /** Returns a copy with another {@link InboxEntry#overtakenSequence}. */
  MessageRecord withOvertaken(long sequence) {
    Optional<InboxEntry> changed =
        inbox.map(it ->
            new InboxEntry(
                it.fate, it.messageGroup, it.sequence, it.fingerprint, it.appliedCount, sequence));
    return new MessageRecord(number, changed, held, group, isDeferred);
  }

  /**
   * A row of the inbox.
   *
   * @param sequence the sequence number, or 0 if there is none
   * @param appliedCount how many messages were applied with this sequence number
   * @param overtakenSequence the sequence number of this message's predecessor, if the predecessor
   *     was applied after this message; otherwise 0
   */
  public record InboxEntry(
      @PropagateNull Fate fate,
      String messageGroup,
      long sequence,
      String fingerprint,
      int appliedCount,
      long overtakenSequence) {}

  /** A row of a held message or dead letter. */
  public record HeldEntry(
      @PropagateNull String status,
      String reason,
      String fingerprint,
      Optional<String> lastError,
      int attempts,
      String messageId) {
    public HeldEntry {
      lastError = HeldStatus.errorOf(status, lastError);
    }

    /** Returns whether this is a dead letter that an operator has discarded. */
    public boolean isDiscarded() {
      return status.equals(HeldStatus.DISCARDED.label());
    }

    /** Returns whether a corrected message has replaced this one. */
    public boolean isReplaced() {
      return reason.equals(Reason.REPLACED.label());
    }

    /**
     * Returns whether this row is an operator's correction of the given row, and the handler has
     * not run since the correction.
     */
    public boolean isUntriedCorrectionOf(HeldEntry other) {
      return !isReplaced()
          && other.isReplaced()
          && messageId.equals(other.messageId)
          && attempts == other.attempts;
    }
  }

  /** A row of a message group. */
  public record Group(@PropagateNull GroupState state, long lastSequence) {}
}
