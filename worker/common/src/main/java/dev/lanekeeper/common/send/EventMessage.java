package dev.lanekeeper.common.send;

import static java.time.format.DateTimeFormatter.ISO_OFFSET_DATE_TIME;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Fingerprint;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.Receipt;
import io.cloudevents.CloudEvent;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A CloudEvent as a RocketMQ message. The same input always produces the same content, so the
 * worker recognizes a resent message as a duplicate. Immutable; callers must not modify the body
 * array.
 */
public final class EventMessage {
  private final String messageGroup;
  private final DedupKey dedupKey;
  private final long sequence;
  private final String tag;
  private final String key;
  private final Map<String, String> properties;
  private final byte[] body;

  private EventMessage(
      String messageGroup,
      DedupKey dedupKey,
      long sequence,
      String tag,
      String key,
      Map<String, String> properties,
      byte[] body) {
    this.messageGroup = messageGroup;
    this.dedupKey = dedupKey;
    this.sequence = sequence;
    this.tag = tag;
    this.key = key;
    this.properties = Map.copyOf(properties);
    this.body = body;
  }

  /**
   * Builds a message in the binary content mode of CloudEvents: the event's attributes become
   * message properties.
   *
   * @param sequence the sequence number in the message group, from 1
   * @param tag the tag, or an empty string
   */
  public static EventMessage of(
      CloudEvent event, String messageGroup, long sequence, String tag, String key, byte[] body) {
    return new EventMessage(
        messageGroup,
        new DedupKey(event.getSource().toString(), event.getId()),
        sequence,
        tag,
        key,
        properties(event),
        body);
  }

  private static Map<String, String> properties(CloudEvent event) {
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put(MessageAttributes.SPEC_VERSION, event.getSpecVersion().toString());
    properties.put(MessageAttributes.ID, event.getId());
    properties.put(MessageAttributes.SOURCE, event.getSource().toString());
    properties.put(MessageAttributes.TYPE, event.getType());
    String subject = event.getSubject();
    if (subject != null) {
      properties.put(MessageAttributes.SUBJECT, subject);
    }
    properties.put(MessageAttributes.CONTENT_TYPE, String.valueOf(event.getDataContentType()));
    OffsetDateTime time = event.getTime();
    if (time != null) {
      properties.put(MessageAttributes.TIME, ISO_OFFSET_DATE_TIME.format(time));
    }
    event
        .getExtensionNames()
        .forEach(name -> properties.put(name, String.valueOf(event.getExtension(name))));
    return properties;
  }

  /** Returns a copy with additional properties. Existing properties take precedence. */
  public EventMessage withProperties(Map<String, String> additional) {
    Map<String, String> all = new HashMap<>(additional);
    all.putAll(properties);
    return new EventMessage(messageGroup, dedupKey, sequence, tag, key, all, body);
  }

  /**
   * Returns a copy with additional properties, or this message if they exceed RocketMQ's limits.
   */
  public EventMessage withPropertiesIfAllowed(Map<String, String> additional) {
    EventMessage larger = withProperties(additional);
    return MessageLimits.problem(larger, Integer.MAX_VALUE).isEmpty() ? larger : this;
  }

  /**
   * Returns a copy that has each CloudEvents extension attribute twice: with and without the prefix
   * {@code CE_}. The CloudEvents SDKs read only prefixed extensions, while other readers may expect
   * the documented unprefixed ones.
   */
  public EventMessage withPrefixedExtensions() {
    Map<String, String> prefixed = new HashMap<>();
    properties.forEach((name, value) -> {
      if (!name.startsWith(MessageAttributes.PREFIX)) {
        prefixed.put(MessageAttributes.PREFIX + name, value);
      }
    });
    return withPropertiesIfAllowed(prefixed);
  }

  public String messageGroup() {
    return messageGroup;
  }

  public DedupKey dedupKey() {
    return dedupKey;
  }

  /** Returns the 1-based sequence number, even if it is not sent as a message property. */
  public long sequence() {
    return sequence;
  }

  /** Returns the tag for subscription filters, or an empty string. */
  public String tag() {
    return tag;
  }

  /**
   * Returns the RocketMQ message key, by which operators look the message up. It has no spaces,
   * because RocketMQ treats them as key separators.
   */
  public String key() {
    return key;
  }

  /** Returns the attributes of the CloudEvent. */
  public Map<String, String> properties() {
    return properties;
  }

  /** Returns the body without copying it. */
  public byte[] body() {
    return body;
  }

  /**
   * Returns the receipt for this message, which records what was sent.
   *
   * @param stored the broker's confirmation; empty if the message was not sent
   */
  public Receipt receipt(Optional<Receipt.Stored> stored) {
    String fingerprint = Fingerprint.of(MessageAttributes.JSON, body).hex();
    long sentSequence = properties.containsKey(MessageAttributes.SEQUENCE) ? sequence : 0;
    return new Receipt(dedupKey, messageGroup, sentSequence, fingerprint, stored);
  }
}
