package dev.lanekeeper.worker.verify;

import dev.lanekeeper.engine.internal.store.Fate;
import dev.lanekeeper.engine.internal.store.GroupState;
import dev.lanekeeper.engine.internal.store.HeldStatus;
import dev.lanekeeper.engine.internal.store.Reason;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The database rows that {@code verify} has found for one sent message. Immutable.
 *
 * @param number the index of the message in the batch that was looked up
 * @param inbox its row in the inbox
 * @param held its row among the held messages and dead letters
 * @param group its message group
 */
record MessageRecord(
    int number,
    Optional<InboxEntry> inbox,
    Optional<HeldEntry> held,
    Optional<Group> group,
    boolean isDeferred) {

  /**
   * A row of the inbox.
   *
   * @param sequence the sequence number, or 0 if there is none
   * @param appliedCount how many messages were applied with this sequence number
   * @param overtakenSequence the sequence number of this message's predecessor, if the predecessor
   *     was applied after this message; otherwise 0
   */
  record InboxEntry(
      Fate fate,
      String messageGroup,
      long sequence,
      String fingerprint,
      int appliedCount,
      long overtakenSequence) {}

  /** A row of a held message or dead letter. */
  record HeldEntry(
      String status,
      String reason,
      String fingerprint,
      Optional<String> lastError,
      int attempts,
      String messageId) {
    /** Returns whether this is a dead letter that an operator has discarded. */
    boolean isDiscarded() {
      return status.equals(HeldStatus.DISCARDED.label());
    }

    /** Returns whether a corrected message has replaced this one. */
    boolean isReplaced() {
      return reason.equals(Reason.REPLACED.label());
    }

    /**
     * Returns whether this row is an operator's correction of the given row, and the handler has
     * not run since the correction.
     */
    boolean isUntriedCorrectionOf(HeldEntry other) {
      return !isReplaced()
          && other.isReplaced()
          && messageId.equals(other.messageId)
          && attempts == other.attempts;
    }
  }

  /** A row of a message group. */
  record Group(GroupState state, long lastSequence) {}

  static MessageRecord read(ResultSet row) throws SQLException {
    return new MessageRecord(
        row.getInt("number"),
        readInboxEntry(row),
        readHeldEntry(row),
        group(row),
        row.getInt("deferred_copies") > 0);
  }

  private static Optional<InboxEntry> readInboxEntry(ResultSet row) throws SQLException {
    String fate = row.getString("fate");
    return fate == null
        ? Optional.empty()
        : Optional.of(
            new InboxEntry(
                Fate.ofLabel(fate),
                row.getString("message_group"),
                row.getLong("sequence"),
                row.getString("fingerprint"),
                row.getInt("times"),
                row.getLong("overtaken")));
  }

  private static Optional<HeldEntry> readHeldEntry(ResultSet row) throws SQLException {
    String status = row.getString("status");
    return status == null
        ? Optional.empty()
        : Optional.of(
            new HeldEntry(
                status,
                row.getString("why"),
                row.getString("held_fingerprint"),
                Optional.ofNullable(row.getString("last_error")),
                row.getInt("held_attempts"),
                row.getString("held_message_id")));
  }

  private static Optional<Group> group(ResultSet row) throws SQLException {
    String state = row.getString("state");
    return state == null
        ? Optional.empty()
        : Optional.of(new Group(GroupState.ofLabel(state), row.getLong("last_sequence")));
  }
}
