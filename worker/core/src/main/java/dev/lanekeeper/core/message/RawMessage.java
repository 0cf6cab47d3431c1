package dev.lanekeeper.core.message;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.common.broker.CompressedBodies;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A message as the broker delivered it. The worker stores this form if it cannot apply the message.
 * Immutable; callers must not change the bytes of the body.
 *
 * @param messageGroup the ordering key. A message that was sent without one starts in a group named
 *     after its queue ({@link QueueGroup}), and {@link Decoder#grouped} assigns its final group
 * @param tag the RocketMQ tag
 * @param keys the RocketMQ keys joined by spaces, as the broker stores them
 * @param properties the user properties
 * @param messageId the RocketMQ message id; a resend of the same event can have another one
 * @param deliveryAttempt the broker's count of deliveries, from 1; it can be too high or too low
 * @param bornAt when the producer's client built the message
 * @param queueOffset the message's position in its queue; present only if the broker delivered the
 *     message in order. A deferred message keeps its position, but a held message does not
 * @param queue the name of the queue that delivered it; also known for a held message
 * @param storedAt when the broker stored it, by the broker's clock; not kept in the database
 */
public record RawMessage(
    String topic,
    String messageGroup,
    @Nullable String tag,
    String keys,
    Map<String, String> properties,
    MessageBody content,
    String messageId,
    int deliveryAttempt,
    Instant bornAt,
    Optional<QueueOffset> queueOffset,
    Optional<String> queue,
    Optional<Instant> storedAt) {

  public RawMessage {
    properties = Map.copyOf(properties);
  }

  public RawMessage(
      String topic,
      String messageGroup,
      @Nullable String tag,
      String keys,
      Map<String, String> properties,
      byte[] body,
      String messageId,
      int deliveryAttempt,
      Instant bornAt) {
    this(
        topic,
        messageGroup,
        tag,
        keys,
        properties,
        new MessageBody(body),
        messageId,
        deliveryAttempt,
        bornAt,
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the body as it was sent. */
  public byte[] body() {
    return content.bytes();
  }

  /** Returns a copy with another body. */
  public RawMessage withBody(byte[] body) {
    return copy(messageGroup, new MessageBody(body), queueOffset, queue, storedAt);
  }

  /** Returns why the body must not be read, as a value of {@link CompressedBodies#MARK}. */
  public Optional<String> mark() {
    return Optional.ofNullable(properties.get(CompressedBodies.MARK));
  }

  /** Returns a copy with another body, and with the given {@link #mark} or none. */
  public RawMessage withBody(byte[] body, Optional<String> mark) {
    Map<String, String> changed = new HashMap<>(properties);
    changed.compute(CompressedBodies.MARK, (_, _) -> mark.orElse(null));
    return new RawMessage(
        topic,
        messageGroup,
        tag,
        keys,
        changed,
        new MessageBody(body),
        messageId,
        deliveryAttempt,
        bornAt,
        queueOffset,
        queue,
        storedAt);
  }

  /** Returns a copy with the position at which the broker delivered it. */
  public RawMessage withQueueOffset(Optional<QueueOffset> position) {
    Optional<String> name = position.map(QueueOffset::queue).or(() -> queue);
    return copy(messageGroup, content, position, name, storedAt);
  }

  /** Returns a copy of a stored message with the queue that delivered it, if that is known. */
  public RawMessage fromQueue(@Nullable String name) {
    return copy(messageGroup, content, queueOffset, Optional.ofNullable(name), storedAt);
  }

  /** Returns a copy with the time at which the broker stored it. */
  public RawMessage withStoredAt(Optional<Instant> time) {
    return copy(messageGroup, content, queueOffset, queue, time);
  }

  /** Returns a copy in another message group. */
  RawMessage inGroup(String group) {
    return copy(group, content, queueOffset, queue, storedAt);
  }

  private RawMessage copy(
      String group,
      MessageBody body,
      Optional<QueueOffset> position,
      Optional<String> queueName,
      Optional<Instant> time) {
    return new RawMessage(
        topic,
        group,
        tag,
        keys,
        properties,
        body,
        messageId,
        deliveryAttempt,
        bornAt,
        position,
        queueName,
        time);
  }

  /**
   * Returns whether the message is alone in a group named after its message id, and so is not
   * ordered relative to other messages.
   */
  public boolean isUngrouped() {
    return messageGroup.equals(messageId);
  }

  /** Returns whether the message is in the group named after its queue. */
  public boolean isGroupedByQueue() {
    return QueueGroup.matches(messageGroup);
  }

  /** Returns the message group, unless it only stands for the queue or for the message itself. */
  public Optional<String> namedGroup() {
    return namedGroup(messageGroup, messageId);
  }

  /** Does the same for a stored message. */
  public static Optional<String> namedGroup(String messageGroup, String messageId) {
    return Optional.of(messageGroup)
        .filter(group -> !group.equals(messageId) && !QueueGroup.matches(group));
  }

  /**
   * Returns a dedup key made of the topic and the RocketMQ message id. Undecodable messages are
   * stored under it.
   */
  public DedupKey messageIdDedupKey() {
    return new DedupKey(topic, messageId);
  }

  @Override
  public String toString() {
    return "message " + messageId + " of group " + messageGroup + " in topic " + topic;
  }
}
