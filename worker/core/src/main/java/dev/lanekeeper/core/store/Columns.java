package dev.lanekeeper.core.store;

import static dev.lanekeeper.core.store.sql.Column.number;
import static dev.lanekeeper.core.store.sql.Column.text;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.common.jdbc.DatabaseEncoding;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.sql.Column;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.SqlStatement;

/** Binds parameters that are named like their columns, and reads nullable columns. */
public final class Columns {
  /** The columns of an inbox row that come from its message. */
  public static final List<Column<IncomingMessage>> INBOX =
      List.of(
          text("consumer_group", it -> it.message().consumerGroup()),
          text("source", it -> it.dedupKey().source()),
          text("event_id", it -> it.dedupKey().id()),
          text("type", it -> it.decoded().recordedType()),
          text("topic", it -> it.message().topic()),
          text("message_group", it -> it.message().messageGroup()),
          number("sequence", it -> Column.orNull(it.sequence())),
          text("fingerprint", IncomingMessage::fingerprint),
          text("json_fingerprint", it -> it.storedJsonFingerprint().orElse(null)),
          text("message_keys", it -> it.searchableKeys().orElse(null)),
          number("attempt_id", IncomingMessage::attemptId),
          text("message_id", it -> it.raw().messageId()),
          number("delivery_attempt", it -> (long) it.raw().deliveryAttempt()),
          text("queue_name", it -> it.raw().queueOffset().map(QueueOffset::queue).orElse("")),
          number(
              "queue_offset", it -> it.raw().queueOffset().map(QueueOffset::offset).orElse(null)),
          new Column<>("body", Column.Kind.BYTES, it -> it.keepsBody() ? it.raw().body() : null),
          new Column<>(
              "received_at",
              Column.Kind.SECONDS_AGO,
              it -> it.sinceDelivery().get().toNanos() / 1e9));

  /** The first half of the id that the message's digest would have. */
  public static final Column<IncomingMessage> ID_HIGH =
      number("id_high", it -> it.digestId().high());

  /** The columns above, and what the fast path needs to advance the message's group. */
  public static final List<Column<IncomingMessage>> MESSAGE =
      Stream.concat(
              INBOX.stream(),
              Stream.<Column<IncomingMessage>>of(
                  ID_HIGH,
                  text("state", it -> it.stateAfter().label()),
                  number("last_sequence", it -> it.sequence().orElse(0)),
                  number("sent_millis", IncomingMessage::sentMillis),
                  text("origin_queue", it -> it.origin().map(Origin::queue).orElse(null)),
                  number("origin_millis", it -> it.origin().map(Origin::millis).orElse(null)),
                  number("deferred_position", IncomingMessage::deferredPosition)))
          .toList();

  private Columns() {}

  /** Returns the user properties of a message as their column stores them. */
  public static String properties(RawMessage raw) {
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

  public static <S extends SqlStatement<S>> S bindKey(
      S statement, String consumerGroup, DedupKey dedupKey) {
    return statement
        .bind("consumer_group", consumerGroup)
        .bind("source", dedupKey.source())
        .bind("event_id", dedupKey.id());
  }

  /** Binds the key of the inbox row, and the id of the attempt that writes the row. */
  public static <S extends SqlStatement<S>> S bindAttempt(S statement, IncomingMessage incoming) {
    Message message = incoming.message();
    return bindKey(statement, message.consumerGroup(), message.dedupKey())
        .bind("attempt_id", incoming.attemptId());
  }

  /** Binds the columns of an inbox row, and the parameters of the fast path. */
  public static <S extends SqlStatement<S>> S bind(
      S statement, IncomingMessage incoming, int attempts) {
    return bind(statement, MESSAGE, incoming)
        .bind("attempts", attempts)
        .bind("held_received_at", incoming.receivedAt().map(Timestamp::from).orElse(null));
  }

  public static <S extends SqlStatement<S>, T> S bind(S statement, List<Column<T>> columns, T row) {
    columns.forEach(column -> statement.bind(column.name(), column.argument(row)));
    return statement;
  }

  /** Returns an error in a form that the database can store. Needs an open transaction. */
  public static String error(Handle handle, String error) {
    return DatabaseEncoding.fit(handle, ErrorText.storable(error));
  }

  /** Binds the columns of a held message, except its group, position and error. */
  public static <S extends SqlStatement<S>> S bind(S statement, HeldMessage message) {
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
        .bindByType(
            "queue_offset", raw.queueOffset().map(QueueOffset::offset).orElse(null), Long.class);
  }
}
