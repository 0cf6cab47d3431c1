package dev.lanekeeper.core.store.held;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.common.broker.CompressedBodies;
import dev.lanekeeper.core.message.MessageFormat;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.message.StoredKeys;
import dev.lanekeeper.core.store.Columns;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A held message with its place among the rows of its group. Immutable.
 *
 * @param position a number that increases in the order in which the group's messages were stored,
 *     and is never reused
 * @param receivedAt when the broker delivered it
 * @param queueOffset its position in the queue that delivered it, if that is known
 */
public record HeldRow(
    long position, HeldMessage message, Instant receivedAt, OptionalLong queueOffset) {

  /** Returns whether this row has the same message and content as {@code before}. */
  public boolean isSameAs(HeldRow before) {
    return position == before.position
        && message.dedupKey().equals(before.message.dedupKey())
        && message.fingerprint().equals(before.message.fingerprint());
  }

  /** Reads a row of {@code held_message}. */
  public static HeldRow read(ResultSet row) throws SQLException {
    return new HeldRow(
        row.getLong("position"),
        message(row),
        row.getTimestamp("received_at").toInstant(),
        Columns.optionalLong(row, "queue_offset"));
  }

  static HeldMessage message(ResultSet row) throws SQLException {
    RawMessage raw = decompressIfRestored(raw(row)).fromQueue(row.getString("queue_name"));
    return new HeldMessage(
        Reason.ofLabel(row.getString("why")),
        keys(row, raw),
        Columns.optionalLong(row, "sequence").isPresent(),
        row.getString("fingerprint"),
        raw,
        row.getInt("attempts"),
        HeldStatus.errorOf(
            row.getString("status"), Optional.ofNullable(row.getString("last_error"))));
  }

  private static StoredKeys keys(ResultSet row, RawMessage raw) throws SQLException {
    DedupKey dedupKey = new DedupKey(row.getString("source"), row.getString("event_id"));
    OptionalLong consecutive = Columns.optionalLong(row, "sequence");
    OptionalLong sequence =
        consecutive.isPresent() ? consecutive : Columns.optionalLong(row, "rising_sequence");
    // Earlier Lanekeeper versions did not store the message format, so infer it for their rows.
    MessageFormat inferred =
        dedupKey.equals(raw.messageIdDedupKey()) && sequence.isEmpty()
            ? MessageFormat.UNDECODABLE
            : MessageFormat.PLAIN;
    return new StoredKeys(
        Optional.ofNullable(row.getString("message_format"))
            .map(MessageFormat::ofLabel)
            .orElse(inferred),
        dedupKey,
        Optional.ofNullable(row.getString("type")),
        sequence);
  }

  public static RawMessage raw(ResultSet row) throws SQLException {
    Instant bornAt = row.getTimestamp("born_at").toInstant();
    return new RawMessage(
        row.getString("topic"),
        row.getString("message_group"),
        row.getString("tag"),
        row.getString("message_keys"),
        JsonTrees.strings(JsonTrees.STANDARD.read(row.getString("properties"))),
        row.getBytes("body"),
        row.getString("message_id"),
        row.getInt("delivery_attempt"),
        bornAt);
  }

  /** A restored body stays compressed in its row, because it may not fit into a statement. */
  private static RawMessage decompressIfRestored(RawMessage raw) {
    return raw.mark().equals(Optional.of(CompressedBodies.RESTORED))
        ? raw.withBody(CompressedBodies.contentOf(raw.body()), Optional.empty())
        : raw;
  }
}
