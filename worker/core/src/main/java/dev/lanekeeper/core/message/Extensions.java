package dev.lanekeeper.core.message;

import dev.lanekeeper.api.MessageAttributes;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * The CloudEvents extensions that the worker understands. Some producers prefix their property
 * names as they do for standard attributes; others, such as the CloudEvents SDK for Java, do not.
 * Both forms are read. Immutable.
 */
record Extensions(Map<String, String> properties) {

  /**
   * Returns the message's sequence number in its group, or empty if it has none.
   *
   * @throws UndecodableMessageException if the value is not an integer greater than or equal to
   *     {@code min}, or if the prefixed and the unprefixed property have different values
   */
  OptionalLong sequence(int min) {
    Long sequence =
        read(MessageAttributes.SEQUENCE, (name, text) -> SequenceNumbers.parse(name, text, min));
    return sequence == null ? OptionalLong.empty() : OptionalLong.of(sequence);
  }

  /**
   * Returns whether the group ends with the message.
   *
   * @throws UndecodableMessageException if the value is not a boolean, or if the prefixed and the
   *     unprefixed property have different values
   */
  boolean lastInSequence() {
    return Boolean.TRUE.equals(read(MessageAttributes.LAST_IN_SEQUENCE, Extensions::last));
  }

  /**
   * Returns the W3C trace context. The prefixed and the unprefixed property may differ: one can
   * belong to the event, and one to the request that sent it.
   */
  Optional<String> traceParent() {
    String name = MessageAttributes.TRACE_PARENT;
    return Optional.ofNullable(properties.get(name))
        .or(() -> Optional.ofNullable(properties.get(MessageAttributes.PREFIX + name)));
  }

  /**
   * Returns whether the prefixed or the unprefixed property marks the message as the last of its
   * group. Does not validate the values.
   */
  boolean isMarkedLast() {
    String name = MessageAttributes.LAST_IN_SEQUENCE;
    return "true".equals(properties.get(name))
        || "true".equals(properties.get(MessageAttributes.PREFIX + name));
  }

  private <T> @Nullable T read(String name, BiFunction<String, String, T> parser) {
    String prefixed = MessageAttributes.PREFIX + name;
    String text = properties.get(name);
    String other = properties.get(prefixed);
    if (text == null) {
      return other == null ? null : parser.apply(prefixed, other);
    }
    T value = parser.apply(name, text);
    if (other != null && !Objects.equals(value, parser.apply(prefixed, other))) {
      throw new UndecodableMessageException(
          name
              + " is \""
              + text
              + "\" and "
              + prefixed
              + " is \""
              + other
              + "\": send one of them");
    }
    return value;
  }

  private static Boolean last(String name, String text) {
    return switch (text) {
      case "true" -> true;
      case "false" -> false;
      default ->
          throw new UndecodableMessageException(
              name + " is \"" + text + "\": true or false is expected");
    };
  }
}
