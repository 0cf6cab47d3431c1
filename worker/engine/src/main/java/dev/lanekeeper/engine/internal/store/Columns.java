package dev.lanekeeper.engine.internal.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.engine.internal.message.QueueOffset;
import dev.lanekeeper.engine.internal.message.RawMessage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.OptionalLong;
import org.jdbi.v3.core.statement.SqlStatement;

/** Binds parameters that are named like their columns, and reads nullable columns. */
public final class Columns {
  private Columns() {}

  /** Returns the user properties of a message as their column stores them. */
  static String properties(RawMessage raw) {
    return JsonTrees.STANDARD.text(JsonTrees.object(raw.properties()));
  }

  /** Reads a nullable number. */
  public static OptionalLong optionalLong(ResultSet row, String column) throws SQLException {
    long number = row.getLong(column);
    return row.wasNull() ? OptionalLong.empty() : OptionalLong.of(number);
  }

  public static <S extends SqlStatement<S>> S bindGroup(S statement, GroupKey key) {
    return statement
        .bind("consumer_group", key.consumerGroup())
        .bind("topic", key.topic())
        .bind("message_group", key.name());
  }

  static <S extends SqlStatement<S>> S bindKey(
      S statement, String consumerGroup, DedupKey dedupKey) {
    return statement
        .bind("consumer_group", consumerGroup)
        .bind("source", dedupKey.source())
        .bind("event_id", dedupKey.id());
  }

  /** Binds the key of the inbox row, and the id of the attempt that writes the row. */
  static <S extends SqlStatement<S>> S bindAttempt(S statement, IncomingMessage incoming) {
    Message message = incoming.message();
    return bindKey(statement, message.consumerGroup(), message.dedupKey())
        .bind("attempt_id", incoming.attemptId());
  }

  /** Binds the columns of an inbox row. */
  static <S extends SqlStatement<S>> S bind(S statement, IncomingMessage incoming, int attempts) {
    Message message = incoming.message();
    RawMessage raw = incoming.raw();
    return bindAttempt(statement, incoming)
        .bind("type", incoming.decoded().recordedType())
        .bind("topic", message.topic())
        .bind("message_group", message.messageGroup())
        .bind("sequence", message.sequence())
        .bind("sent_millis", incoming.sentMillis())
        .bind("fingerprint", incoming.fingerprint())
        .bind("json_fingerprint", incoming.storedJsonFingerprint().orElse(null))
        .bind("message_keys", incoming.searchableKeys().orElse(null))
        .bind("attempts", attempts)
        .bind("deferred_position", incoming.deferredPosition())
        .bind("received_at", incoming.receivedAt().map(Timestamp::from))
        .bind("seconds_here", incoming.sinceDelivery().get().toNanos() / 1e9)
        .bind("message_id", raw.messageId())
        .bind("delivery_attempt", raw.deliveryAttempt())
        .bind("queue_name", raw.queueOffset().map(QueueOffset::queue).orElse(""))
        .bind("queue_offset", raw.queueOffset().map(QueueOffset::offset).orElse(null))
        .bind("body", incoming.keepsBody() ? raw.body() : null);
  }

  /** Binds the columns of a held message, except its group and position. */
  static <S extends SqlStatement<S>> S bind(S statement, HeldMessage message) {
    RawMessage raw = message.raw();
    return statement
        .bind("why", message.reason().label())
        .bind("source", message.dedupKey().source())
        .bind("event_id", message.dedupKey().id())
        .bind("type", message.keys().type().orElse(null))
        .bind("message_format", message.keys().format().label())
        .bind("sequence", message.isConsecutive() ? message.sequence() : OptionalLong.empty())
        .bind(
            "rising_sequence", message.isConsecutive() ? OptionalLong.empty() : message.sequence())
        .bind("fingerprint", message.fingerprint())
        .bind("tag", raw.tag())
        .bind("message_keys", raw.keys())
        .bind("properties", properties(raw))
        .bind("body", raw.body())
        .bind("message_id", raw.messageId())
        .bind("delivery_attempt", raw.deliveryAttempt())
        .bind("born_at", Timestamp.from(raw.bornAt()))
        .bind("attempts", message.attempts())
        .bind("queue_name", raw.queue().orElse(null))
        .bind("last_error", message.lastError());
  }
}
