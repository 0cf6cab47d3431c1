package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.core.message.MessageBody;
import dev.lanekeeper.core.message.RawMessage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What the row of a message shows of its content. Immutable.
 *
 * @param namedGroup see {@link RawMessage#namedGroup()}
 * @param type its type; empty in rows that were written before types were recorded
 * @param jsonFingerprint computes the hash of its canonical JSON form, if that is available
 * @param body its body, if that is stored
 */
record MessageDetails(
    String topic,
    Optional<String> namedGroup,
    Optional<String> type,
    String messageId,
    String fingerprint,
    Supplier<Optional<String>> jsonFingerprint,
    Optional<MessageBody> body)
    implements KnownContent {

  /** Reads a row of the inbox. */
  static MessageDetails read(ResultSet row) throws SQLException {
    Optional<String> stored = Optional.ofNullable(row.getString("json_fingerprint"));
    Optional<MessageBody> body = Optional.ofNullable(row.getBytes("body")).map(MessageBody::new);
    return new MessageDetails(
        row.getString("topic"),
        RawMessage.namedGroup(row.getString("message_group"), row.getString("message_id")),
        Optional.ofNullable(row.getString("type")),
        row.getString("message_id"),
        row.getString("fingerprint"),
        () -> body.map(MessageBody::jsonFingerprint).orElse(stored),
        body);
  }

  static MessageDetails of(RawMessage raw, Optional<String> type, String fingerprint) {
    return new MessageDetails(
        raw.topic(),
        raw.namedGroup(),
        type,
        raw.messageId(),
        fingerprint,
        raw.content()::jsonFingerprint,
        Optional.of(raw.content()));
  }

  @Override
  public boolean hasFingerprint(String other) {
    return fingerprint.equals(other);
  }

  @Override
  public boolean hasJsonFingerprint(String other) {
    return jsonFingerprint.get().equals(Optional.of(other));
  }

  @Override
  public boolean mayHaveType(String other) {
    return type.map(other::equals).orElse(true);
  }

  @Override
  public boolean mayHaveGroup(String other) {
    return namedGroup.map(other::equals).orElse(true);
  }

  @Override
  public boolean wasHashedAsBytes() {
    return wasHashedAsBytes(jsonFingerprint.get());
  }

  /** Does the same with the result of {@link #jsonFingerprint}, which is costly. */
  boolean wasHashedAsBytes(Optional<String> json) {
    return !json.equals(Optional.of(fingerprint))
        && body.map(stored -> stored.bytesFingerprint().equals(fingerprint))
            .orElse(json.isPresent());
  }
}
