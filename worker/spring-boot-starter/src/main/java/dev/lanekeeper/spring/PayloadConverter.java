package dev.lanekeeper.spring;

import dev.lanekeeper.api.MessageAttributes;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/**
 * Converts between payloads and message bodies. A bean of this type replaces the default, which
 * uses Jackson. Implementations must be thread-safe.
 */
public interface PayloadConverter {
  /** Reads a body. An exception or a null result rejects the message. */
  @Nullable Object read(byte[] body, Type type) throws IOException;

  /** Returns the body for a payload. */
  byte[] write(Object payload) throws IOException;

  /** Returns the media type of written bodies. */
  default String contentType() {
    return MessageAttributes.JSON;
  }
}
