package dev.lanekeeper.common.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Detects messages that RocketMQ would refuse or change, before they are sent. The limits are the
 * defaults of proxy 5.5.0 and the checks of rocketmq-client-java 5.2.0. Stateless.
 */
public final class MessageLimits {

  /** The maximum size of a message group in UTF-8. */
  public static final int MAX_GROUP_BYTES = 63;

  /** The maximum body size, unless the server announces another. */
  public static final int MAX_BODY_BYTES = 4 * 1024 * 1024;

  static final int MAX_PROPERTIES = 128;

  /** The maximum total size of property names, property values, tag and key in UTF-8. */
  static final int MAX_PROPERTIES_BYTES = 16 * 1024;

  private MessageLimits() {}

  /**
   * Describes the first violated limit and how to fix the message. Returns empty if the message is
   * valid.
   *
   * @param maxBodyBytes the maximum body size
   */
  public static Optional<String> problem(EventMessage message, int maxBodyBytes) {
    return checkGroup(message.messageGroup())
        .or(() -> checkTag(message.tag()))
        .or(() -> checkKey(message.key()))
        .or(() -> checkProperties(message))
        .or(() -> checkBody(message.body().length, maxBodyBytes));
  }

  private static Optional<String> checkGroup(String group) {
    int bytes = bytes(group);
    if (group.isBlank()) {
      return Optional.of("message group: blank; it has visible characters");
    }
    if (bytes > MAX_GROUP_BYTES) {
      return Optional.of(
          String.format(
              Locale.ROOT, "message group: %d bytes in UTF-8; at most %d", bytes, MAX_GROUP_BYTES));
    }
    return checkControlCharacters("message group", group);
  }

  private static Optional<String> checkTag(String tag) {
    if (tag.isEmpty()) {
      return Optional.empty();
    }
    if (tag.isBlank() || tag.indexOf('|') >= 0) {
      return Optional.of("tag: blank, or with |, which separates tags in a filter; leave it out");
    }
    return checkControlCharacters("tag", tag);
  }

  /** Validates a message key. RocketMQ would split a key with a space into two. */
  private static Optional<String> checkKey(String key) {
    if (key.isBlank() || key.indexOf(' ') >= 0) {
      return Optional.of("key: blank, or with a space, which separates keys; percent-encode it");
    }
    return checkControlCharacters("key", key);
  }

  private static Optional<String> checkProperties(EventMessage message) {
    int bytes = bytes(message.tag()) + bytes(message.key());
    for (Map.Entry<String, String> property : message.properties().entrySet()) {
      String name = "property " + property.getKey();
      if (property.getValue().isBlank()) {
        return Optional.of(name + ": blank; leave it out");
      }
      Optional<String> control = checkControlCharacters(name, property.getValue());
      if (control.isPresent()) {
        return control;
      }
      bytes += bytes(property.getKey()) + bytes(property.getValue());
    }
    if (message.properties().size() > MAX_PROPERTIES) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "%d properties; at most %d",
              message.properties().size(),
              MAX_PROPERTIES));
    }
    return bytes > MAX_PROPERTIES_BYTES
        ? Optional.of(
            String.format(
                Locale.ROOT,
                "properties, tag and key have %d bytes; at most %d",
                bytes,
                MAX_PROPERTIES_BYTES))
        : Optional.empty();
  }

  private static Optional<String> checkBody(int bytes, int maxBytes) {
    if (bytes == 0) {
      return Optional.of("body: empty; RocketMQ accepts no empty message");
    }
    return bytes > maxBytes
        ? Optional.of(
            String.format(
                Locale.ROOT, "body: %d bytes; the broker takes at most %d", bytes, maxBytes))
        : Optional.empty();
  }

  private static Optional<String> checkControlCharacters(String name, String value) {
    return value.codePoints().anyMatch(Character::isISOControl)
        ? Optional.of(name + ": control character; leave it out")
        : Optional.empty();
  }

  private static int bytes(String text) {
    return text.getBytes(UTF_8).length;
  }
}
