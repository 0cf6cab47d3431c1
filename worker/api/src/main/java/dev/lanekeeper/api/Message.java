package dev.lanekeeper.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.internal.UnexpectedBodyException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * A message, as a handler receives it. Immutable; do not change the bytes of the body.
 *
 * <p>Use {@link MessageBuilder} to create messages in tests. Later versions may add components to
 * this record.
 *
 * @param consumerGroup the consumer group that processes it. If several consumer groups share your
 *     tables, use this name to keep their rows apart. If the group has several topics, only one of
 *     them has this name, and the others have {@code GROUP@TOPIC}
 * @param topic the topic that it came from
 * @param messageGroup the ordering key. Messages of one group are handled one after the other
 * @param dedupKey identifies the event, also when it is sent or delivered again
 * @param type the CloudEvents type, or the RocketMQ tag if the message is not a CloudEvent, unless
 *     {@code --type-key} names another field
 * @param subject the CloudEvents subject
 * @param time when the event happened, according to its sender
 * @param sequence the position in the message group, by default from 1. If absent, messages are
 *     handled in the order in which they arrive
 * @param lastInSequence whether it is the last message of its group
 * @param contentType the media type of the body
 * @param traceParent the W3C trace context
 * @param properties all properties of the message
 * @param body the body, as it was sent. For a CloudEvent in structured mode, its data
 * @param messageId the RocketMQ message id. Use it for logs only: a resend can have another one
 * @param attempt the number of this attempt, from 1
 * @param original the message before it was decoded. Present when the engine asks a handler to
 *     apply the message
 */
public record Message(
    String consumerGroup,
    String topic,
    String messageGroup,
    DedupKey dedupKey,
    String type,
    Optional<String> subject,
    Optional<OffsetDateTime> time,
    OptionalLong sequence,
    boolean lastInSequence,
    Optional<String> contentType,
    Optional<String> traceParent,
    Map<String, String> properties,
    byte[] body,
    String messageId,
    int attempt,
    Optional<BrokerMessage> original) {

  public Message {
    properties = Map.copyOf(properties);
  }

  /** Returns a copy for another attempt. */
  public Message withAttempt(int number) {
    return copy(number, original);
  }

  /** Returns a copy with its original. */
  public Message withOriginal(BrokerMessage delivered) {
    return copy(attempt, Optional.of(delivered));
  }

  private Message copy(int number, Optional<BrokerMessage> delivered) {
    return new Message(
        consumerGroup,
        topic,
        messageGroup,
        dedupKey,
        type,
        subject,
        time,
        sequence,
        lastInSequence,
        contentType,
        traceParent,
        properties,
        body,
        messageId,
        number,
        delivered);
  }

  /** Returns a property by its exact name, such as {@code tracestate}. */
  public Optional<String> property(String name) {
    return Optional.ofNullable(properties.get(name));
  }

  /**
   * Returns the body as text.
   *
   * @throws RejectedMessageException if the body is not UTF-8
   */
  public String text() {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(body)).toString();
    } catch (CharacterCodingException otherEncoding) {
      throw new UnexpectedBodyException("the body is not text in UTF-8");
    }
  }

  /**
   * Parses the body as JSON. Keep the result to read several values.
   *
   * @throws RejectedMessageException if the body is not JSON
   */
  public JsonBody json() {
    return new JsonBody(body);
  }

  /** Returns a hash of the body, which shows whether two messages have the same content. */
  public Fingerprint fingerprint() {
    return Fingerprint.of(contentType.orElse(null), body);
  }

  /** Compares consumer group and dedup key. To compare bodies, use {@link #fingerprint}. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Message message
        && consumerGroup.equals(message.consumerGroup)
        && dedupKey.equals(message.dedupKey);
  }

  @Override
  public int hashCode() {
    return dedupKey.hashCode();
  }

  /** Describes the message for logs, without its body. */
  @Override
  public String toString() {
    return "message " + dedupKey + " of group " + messageGroup + " in topic " + topic;
  }
}
