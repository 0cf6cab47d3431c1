package dev.lanekeeper.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.core.message.QueueGroup;
import dev.lanekeeper.core.message.RawMessage;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/**
 * A message as a producer sends it. Delivering one instance twice simulates a redelivery by the
 * broker. Immutable.
 */
public final class TestMessage {
  private final String messageId = UUID.randomUUID().toString();
  private final String messageGroup;
  private final String tag;
  private final String key;
  private final Map<String, String> properties;
  private final byte[] body;

  private TestMessage(
      String messageGroup, String tag, String key, Map<String, String> properties, byte[] body) {
    this.messageGroup = messageGroup;
    this.tag = tag;
    this.key = key;
    this.properties = properties;
    this.body = body;
  }

  /**
   * Returns a CloudEvent with a new id and no sequence number, which suits the default settings.
   */
  public static TestMessage event(String messageGroup, String type, String json) {
    return plain(messageGroup, "", json)
        .withProperty(MessageAttributes.SPEC_VERSION, "1.0")
        .withProperty(MessageAttributes.SOURCE, "/test")
        .withProperty(MessageAttributes.TYPE, type)
        .withProperty(MessageAttributes.CONTENT_TYPE, MessageAttributes.JSON)
        .withId(UUID.randomUUID().toString());
  }

  /**
   * Returns a message without CloudEvents attributes, for a consumer with a {@code dedup-key}.
   *
   * @param messageGroup empty for a message without one, as {@code syncSendOrderly} sends it
   * @param tag empty for none
   */
  public static TestMessage plain(String messageGroup, String tag, String body) {
    return new TestMessage(messageGroup, tag, "", Map.of(), body.getBytes(UTF_8));
  }

  /** Returns a new message with this CloudEvents id. */
  public TestMessage withId(String id) {
    return withProperty(MessageAttributes.ID, id);
  }

  /** Returns a new message with this position in its group. */
  public TestMessage withSequence(long sequence) {
    return withProperty(
        MessageAttributes.PREFIX + MessageAttributes.SEQUENCE, Long.toString(sequence));
  }

  /** Returns a new message with this RocketMQ key. */
  public TestMessage withKey(String key) {
    return new TestMessage(messageGroup, tag, key, properties, body);
  }

  /** Returns a new message with this body. */
  public TestMessage withBody(byte[] body) {
    return new TestMessage(messageGroup, tag, key, properties, body.clone());
  }

  /** Returns a new message with this user property. */
  public TestMessage withProperty(String name, String value) {
    Map<String, String> changed = new HashMap<>(properties);
    changed.put(name, value);
    return new TestMessage(messageGroup, tag, key, changed, body);
  }

  /** Returns the same content under a new RocketMQ id, as if the producer had sent it again. */
  public TestMessage resent() {
    return new TestMessage(messageGroup, tag, key, properties, body);
  }

  RawMessage toRaw(String topic) {
    return new RawMessage(
        topic,
        messageGroup.isEmpty() ? QueueGroup.name("test", 0) : messageGroup,
        tag.isEmpty() ? null : tag,
        key,
        properties,
        body,
        messageId,
        1,
        Clock.systemUTC().instant());
  }
}
