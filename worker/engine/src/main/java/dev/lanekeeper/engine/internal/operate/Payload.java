package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.core.store.held.HeldMessage;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/**
 * A replacement payload that an operator provides for a held message. Callers must not modify
 * {@code body}.
 */
public record Payload(byte[] body) {

  /** Returns the content hash that the message would have with this payload. */
  public String fingerprint(HeldMessage message) {
    return message.keys().format().fingerprint(message.raw().withBody(body));
  }

  /** Returns the syntax error if the held message is JSON and this payload is not valid JSON. */
  public Optional<String> jsonProblem(HeldMessage message) {
    return isJson(message)
        ? problem(body).map(where -> "is not valid JSON" + where)
        : Optional.empty();
  }

  private static boolean isJson(HeldMessage head) {
    return Optional.ofNullable(head.raw().properties().get(MessageAttributes.CONTENT_TYPE))
        .map(type -> type.contains("json"))
        .orElseGet(() -> problem(head.raw().body()).isEmpty());
  }

  /** Returns the location and the text of a JSON syntax error, if any. */
  private static Optional<String> problem(byte[] json) {
    try {
      CanonicalJson.read(json);
      return Optional.empty();
    } catch (JacksonException invalid) {
      return Optional.of(
          invalid.getLocation() == null
              ? ""
              : " (line "
                  + invalid.getLocation().getLineNr()
                  + ", column "
                  + invalid.getLocation().getColumnNr()
                  + "): "
                  + invalid.getOriginalMessage());
    }
  }
}
