package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.DedupKey;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A stored message that a search has found, without its content. Immutable.
 *
 * @param position the position of the row among those of its group; 0 in the inbox
 * @param state a fate, a held status, {@code deferred}, or {@code replaced} for the original of a
 *     corrected message
 * @param type the event type; empty if it is unknown
 * @param keys the RocketMQ keys; empty if they are not stored
 * @param storedAt when the message was recorded in the inbox, held or deferred
 */
public record FoundMessage(
    Table table,
    GroupKey group,
    long position,
    DedupKey dedupKey,
    String state,
    String type,
    OptionalLong sequence,
    String keys,
    String messageId,
    int attempts,
    Instant receivedAt,
    Instant storedAt) {

  /**
   * The tables that a message can pass through. Reading them in this order misses no message that
   * moves.
   */
  public enum Table {
    DEFERRED,
    HELD,
    INBOX
  }

  /**
   * The large columns of a message. Callers must not modify the array.
   *
   * @param payload empty if only its fingerprint is stored
   * @param result the value that the handler returned
   */
  public record Content(
      Optional<byte[]> payload, Optional<String> result, Optional<String> error) {}

  static FoundMessage read(Table table, ResultSet row) throws SQLException {
    return new FoundMessage(
        table,
        new GroupKey(
            row.getString("consumer_group"),
            row.getString("topic"),
            row.getString("message_group")),
        row.getLong("position"),
        new DedupKey(row.getString("source"), row.getString("event_id")),
        row.getString("state"),
        Objects.toString(row.getString("type"), ""),
        Columns.optionalLong(row, "sequence"),
        Objects.toString(row.getString("message_keys"), ""),
        row.getString("message_id"),
        row.getInt("attempts"),
        row.getTimestamp("received_at").toInstant(),
        row.getTimestamp("stored_at").toInstant());
  }
}
