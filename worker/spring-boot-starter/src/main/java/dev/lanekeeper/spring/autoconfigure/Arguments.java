package dev.lanekeeper.spring.autoconfigure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.RejectedMessageException;
import dev.lanekeeper.spring.PayloadConverter;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the arguments of handler methods. Implementations are thread-safe. */
interface Arguments {

  /** Returns the function that reads an argument of this type. Is called at the start. */
  Function<Message, @Nullable Object> readerOf(Type type);

  /** Returns the arguments of {@code @LaneHandler} methods. An unreadable body is rejected. */
  static Arguments of(PayloadConverter converter) {
    return type -> {
      if (type.equals(Message.class)) {
        return message -> message;
      }
      if (type.equals(byte[].class)) {
        return message -> message.body().clone();
      }
      if (type.equals(String.class)) {
        return message -> new String(message.body(), UTF_8);
      }
      if (type.getTypeName().matches(ClassicMessages.TYPE_PATTERN)) {
        return ClassicMessages::of;
      }
      if (converter instanceof JacksonConverter jackson) {
        // Choose the mappers now, so that the choice and its problems appear at the start.
        jackson.formatOf(type);
      }
      return message -> convert(converter, type, message);
    };
  }

  private static Object convert(PayloadConverter converter, Type type, Message message) {
    try {
      return requireNonNull(converter.read(message.body(), type), "its value is null");
    } catch (IOException | RuntimeException failure) {
      throw new RejectedMessageException(
          "the body is not a valid " + type.getTypeName() + ": " + failure.getMessage(), failure);
    }
  }
}
