package dev.lanekeeper.engine.internal.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.engine.internal.message.QueueOffset;
import dev.lanekeeper.engine.internal.message.RawMessage;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Batch;
import org.jspecify.annotations.Nullable;

/**
 * Records a new message that is next in its group. For an existing group, sends the update of the
 * group's row and the inbox insert in one batch, which MariaDB's driver pipelines. MySQL's driver
 * waits for each response. A JDBC batch of different statements cannot have parameters, so values
 * are inlined as literals, with strings encoded in hexadecimal.
 */
final class MariaDbFastPath implements FastPath {
  /**
   * The maximum size of a message body that is inlined. A larger body is sent as a parameter, which
   * takes half the space of a hexadecimal literal.
   */
  private static final int MAX_LITERAL_BYTES = 16 * 1024;

  private static final String INSERT_INBOX =
      """
      insert into inbox
        (consumer_group, source, event_id, type, topic, message_group, sequence, fingerprint,
         fate, attempts, received_at, settled_at, message_id, delivery_attempt, body, attempt_id,
         json_fingerprint, message_keys, queue_name, queue_offset)
      values
        (<consumer_group>, <source>, <event_id>, <type>, <topic>, <message_group>, <sequence>,
         <fingerprint>, 'applied', <attempts>,
         current_timestamp - interval <micros_here> microsecond, current_timestamp,
         <message_id>, <delivery_attempt>, <body>, <attempt_id>, <json_fingerprint>,
         <message_keys>, <queue_name>, <queue_offset>)
      """;

  private final SequencePolicy sequences;
  private final String advance;
  private final PlainFastPath plain;

  MariaDbFastPath(SequencePolicy sequences) {
    this.sequences = sequences;
    // Turn each :name parameter into a <name> placeholder, which is later replaced by a literal.
    this.advance = PlainFastPath.advanceSql(sequences).replaceAll(":(\\w+)", "<$1>");
    this.plain = new PlainFastPath(sequences);
  }

  @Override
  public boolean tryRecord(Handle handle, IncomingMessage incoming, int attempt) {
    if (incoming.keepsBody() && incoming.raw().body().length > MAX_LITERAL_BYTES) {
      return plain.tryRecord(handle, incoming, attempt);
    }
    Batch batch = handle.createBatch().add(advance).add(INSERT_INBOX);
    literals(incoming, attempt).forEach(batch::define);
    AtomicBoolean advanced = new AtomicBoolean();
    return PlainFastPath.tryInsert(() -> advanced.set(batch.execute()[0] == 1))
        && (advanced.get() || opens(handle, incoming, attempt));
  }

  /**
   * Creates the group if this message may start one. The message's inbox row is already written.
   */
  private boolean opens(Handle handle, IncomingMessage incoming, int attempt) {
    return sequences.canStartGroup(incoming.message())
        && PlainFastPath.createGroups(handle, List.of(incoming), attempt);
  }

  @Override
  public List<IncomingMessage> tryRecordAll(
      Handle handle, List<IncomingMessage> messages, int attempt) {
    return plain.tryRecordAll(handle, messages, attempt);
  }

  private static Map<String, String> literals(IncomingMessage incoming, int attempt) {
    Message message = incoming.message();
    RawMessage raw = incoming.raw();
    OptionalLong sequence = message.sequence();
    return Map.ofEntries(
        Map.entry("state", text(incoming.stateAfter().label())),
        Map.entry("consumer_group", text(message.consumerGroup())),
        Map.entry("topic", text(message.topic())),
        Map.entry("message_group", text(message.messageGroup())),
        Map.entry("source", text(message.dedupKey().source())),
        Map.entry("event_id", text(message.dedupKey().id())),
        Map.entry("type", text(incoming.decoded().recordedType())),
        Map.entry("sequence", sequence.isPresent() ? "" + sequence.getAsLong() : "null"),
        Map.entry("sent_millis", Long.toString(incoming.sentMillis())),
        Map.entry("fingerprint", text(incoming.fingerprint())),
        Map.entry("json_fingerprint", text(incoming.storedJsonFingerprint().orElse(null))),
        Map.entry("deferred_position", Long.toString(incoming.deferredPosition())),
        Map.entry("origin_queue", text(incoming.origin().map(Origin::queue).orElse(null))),
        Map.entry(
            "origin_millis",
            incoming.origin().map(origin -> Long.toString(origin.millis())).orElse("null")),
        Map.entry("attempts", Integer.toString(attempt)),
        Map.entry("attempt_id", Long.toString(incoming.attemptId())),
        Map.entry("micros_here", Long.toString(incoming.sinceDelivery().get().toNanos() / 1000)),
        Map.entry("message_keys", text(incoming.searchableKeys().orElse(null))),
        Map.entry("message_id", text(raw.messageId())),
        Map.entry("delivery_attempt", Integer.toString(raw.deliveryAttempt())),
        Map.entry("queue_name", text(raw.queueOffset().map(QueueOffset::queue).orElse(""))),
        Map.entry(
            "queue_offset", raw.queueOffset().map(at -> Long.toString(at.offset())).orElse("null")),
        Map.entry("body", incoming.keepsBody() ? bytes(raw.body()) : "null"));
  }

  private static String text(@Nullable String value) {
    return value == null ? "null" : "_utf8mb4 " + bytes(value.getBytes(UTF_8));
  }

  private static String bytes(byte[] value) {
    return "x'" + HexFormat.of().formatHex(value) + "'";
  }
}
