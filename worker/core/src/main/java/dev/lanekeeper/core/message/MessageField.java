package dev.lanekeeper.core.message;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/**
 * A part of a message, such as its tag or a JSON member, from which a value such as the dedup key
 * or the message group can be read. Immutable.
 *
 * @param name the field's name in the settings, such as {@code json:/order/id}
 * @param reader returns the value, or null if the message has none
 */
record MessageField(String name, Function<RawMessage, @Nullable String> reader) {
  static final MessageField MESSAGE_ID = new MessageField("message-id", RawMessage::messageId);
  static final MessageField KEYS = new MessageField("key", raw -> MessageKeys.sorted(raw.keys()));
  static final MessageField KEYS_AS_SENT = new MessageField("key", RawMessage::keys);
  private static final MessageField TAG = new MessageField("tag", RawMessage::tag);

  private static final String PROPERTY = "property:";
  private static final String JSON = "json:";

  /**
   * The largest exponent for which a JSON number is expanded to plain digits. Without this limit,
   * the digits could exhaust the heap.
   */
  private static final int MAX_SCALE = 250;

  /** Returns the field with this name, or empty if the name is invalid. */
  static Optional<MessageField> parse(String name) {
    if (name.startsWith(PROPERTY) && name.length() > PROPERTY.length()) {
      String property = name.substring(PROPERTY.length());
      return Optional.of(new MessageField(name, raw -> raw.properties().get(property)));
    }
    if (name.startsWith(JSON + "/")) {
      JsonPointer pointer = JsonPointer.compile(name.substring(JSON.length()));
      return Optional.of(new MessageField(name, raw -> text(raw.content().json().at(pointer))));
    }
    return Stream.of(KEYS, TAG, MESSAGE_ID).filter(field -> field.name.equals(name)).findFirst();
  }

  /** Returns the value, or empty if it is absent or blank. */
  Optional<String> read(RawMessage raw) {
    return Optional.ofNullable(reader.apply(raw)).filter(text -> !text.isBlank());
  }

  boolean isKeys() {
    return name.equals(KEYS.name);
  }

  boolean isInBody() {
    return name.startsWith(JSON);
  }

  /** Returns a JSON string, number or boolean as text, and null for any other node. */
  static @Nullable String text(JsonNode node) {
    if (node.isFloatingPointNumber()) {
      BigDecimal number = node.decimalValue();
      return Math.abs((long) number.scale()) > MAX_SCALE
          ? number.toString()
          : number.stripTrailingZeros().toPlainString();
    }
    return node.isString() || node.isNumber() || node.isBoolean() ? node.asString() : null;
  }
}
