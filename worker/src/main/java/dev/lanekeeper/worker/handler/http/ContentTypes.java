package dev.lanekeeper.worker.handler.http;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.internal.JsonTrees;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import tools.jackson.core.JacksonException;

/**
 * Chooses the {@code Content-Type} of each request: the message's own, or else the configured one.
 * The body never decides, because endpoints may rely on the default. Thread-safe.
 */
public final class ContentTypes {
  private static final String MEDIA_TYPE = "[!-~]+/[!-~]+( *;[ -~]*)?";
  private static final String DEFAULT = "application/octet-stream";

  private final Optional<String> configured;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  ContentTypes(Optional<String> configured) {
    this.configured = configured;
  }

  /** Returns whether a text has the form of a media type, and is safe in a header. */
  public static boolean isValid(String type) {
    return type.matches(MEDIA_TYPE);
  }

  /** Returns the type of a message's request. Warns the first time that JSON gets the default. */
  String of(Message message) {
    Optional<String> type =
        message.contentType().filter(ContentTypes::isValid).or(() -> configured);
    if (type.isEmpty()
        && !hasWarned.get()
        && isJson(message.body())
        && !hasWarned.getAndSet(true)) {
      LogEvent.UNTYPED_JSON
          .line()
          .log(
              "a message of topic {} has a JSON body but no content type, so it is posted as {}."
                  + " An endpoint may refuse or ignore such a body; set --http-content-type application/json",
              message.topic(),
              DEFAULT);
    }
    return type.orElse(DEFAULT);
  }

  /** Returns whether a body is a JSON object or array. A bare number may well be plain text. */
  private static boolean isJson(byte[] body) {
    try {
      return JsonTrees.STANDARD.read(body).isContainer();
    } catch (JacksonException other) {
      return false;
    }
  }
}
