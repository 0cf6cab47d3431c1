package dev.lanekeeper.engine.internal.store;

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
 * @param position the position among the group's held or deferred messages; 0 for an inbox row
 * @param state the label of a {@link Fate} or {@link HeldStatus}, {@code deferred}, or {@code
 *     replaced} for the original of a message whose payload an operator has corrected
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
   * The tables that a message can pass through. A search reads them in this order, so that it does
   * not miss a message that moves to the next table in the meantime.
   */
  public enum Table {
    DEFERRED,
    HELD,
    INBOX
  }

  /**
   * The body, result and error of a stored message. Callers must not modify the body's bytes.
   *
   * @param payload the message body; empty if only its hash is stored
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
