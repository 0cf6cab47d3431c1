package dev.lanekeeper.core.message;

import dev.lanekeeper.api.Message;
import java.util.Optional;

/**
 * The result of decoding a message. Immutable.
 *
 * @param message the message for the handler; a placeholder if decoding failed
 * @param fingerprint the hash by which payloads are compared, 64 hexadecimal digits
 * @param sequenceRule whether the sequence numbers of a group must be consecutive, only have to
 *     rise, or are ignored
 * @param isIgnored whether the message bypasses the handler because of its type
 * @param hasUnsortedKeys whether the dedup key's id consists of several RocketMQ keys in the
 *     producer's order. The inbox may then contain the same event under an id that lists these keys
 *     in a different order
 * @param alias the dedup key that the same event has if it comes from another producer
 * @param comparesContent whether a known dedup key with other content is a conflict, and not a
 *     duplicate
 * @param problem why the message cannot be decoded
 */
public record DecodedMessage(
    RawMessage raw,
    Message message,
    MessageFormat format,
    String fingerprint,
    SequenceRule sequenceRule,
    boolean isIgnored,
    boolean hasUnsortedKeys,
    Optional<KeyAlias> alias,
    boolean comparesContent,
    Optional<UndecodableMessageException> problem) {

  /**
   * Returns this result.
   *
   * @throws UndecodableMessageException if decoding failed
   */
  public DecodedMessage orThrow() {
    if (problem.isPresent()) {
      throw problem.get();
    }
    return this;
  }

  /** Returns the event type as the database stores it. */
  public String recordedType() {
    return StoredKeys.storableType(message.type());
  }

  /** Returns the format, dedup key, type and sequence number to store with the message. */
  public StoredKeys keys() {
    return new StoredKeys(
        format, message.dedupKey(), Optional.of(recordedType()), message.sequence());
  }

  /**
   * Returns a fingerprint that ignores white space and the order of members, if the body is JSON
   * but has no content type. The regular fingerprint of such a body is a hash of its bytes.
   */
  public Optional<String> jsonFingerprint() {
    return message.contentType().isPresent() ? Optional.empty() : raw.content().jsonFingerprint();
  }
}
