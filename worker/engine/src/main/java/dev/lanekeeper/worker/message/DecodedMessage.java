package dev.lanekeeper.worker.message;

import dev.lanekeeper.api.Message;
import java.util.Optional;

/**
 * The result of decoding a message. Immutable.
 *
 * @param message the message for the handler; a placeholder if there is a problem
 * @param fingerprint the fingerprint of the payload, 64 hexadecimal digits
 * @param sequenceRule how the sequence number is to be compared
 * @param isIgnored whether the message is settled without the handler because of its type
 * @param hasUnsortedKeys whether the id consists of several RocketMQ keys in the producer's order.
 *     The inbox may then know the event under another order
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
    Optional<UndecodableMessageException> problem) {

  /**
   * Returns this result.
   *
   * @throws UndecodableMessageException if it has a problem
   */
  public DecodedMessage orThrow() {
    if (problem.isPresent()) {
      throw problem.get();
    }
    return this;
  }

  /** Returns the type as the database stores it. */
  public String recordedType() {
    return StoredKeys.storableType(message.type());
  }

  /** Returns the keys to store with the message. */
  public StoredKeys keys() {
    return new StoredKeys(
        format, message.dedupKey(), Optional.of(recordedType()), message.sequence());
  }

  /**
   * Returns the fingerprint of the canonical form if the body is JSON but has no content type. The
   * regular fingerprint of such a body covers its bytes, and so depends on the order of members.
   */
  public Optional<String> jsonFingerprint() {
    return message.contentType().isPresent() ? Optional.empty() : raw.content().jsonFingerprint();
  }
}
