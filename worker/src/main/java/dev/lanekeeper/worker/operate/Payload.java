package dev.lanekeeper.worker.operate;

import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.api.internal.CanonicalJson;
import dev.lanekeeper.worker.store.HeldMessage;
import java.util.Optional;
import tools.jackson.core.JacksonException;

/** A corrected payload. Immutable, but for its bytes, which nobody may change. */
public record Payload(byte[] body) {

  /** Its fingerprint in place of the message's own payload. */
  String fingerprint(HeldMessage message) {
    return message.keys().format().fingerprint(message.raw().withBody(body));
  }

  /**
   * Why it is not valid JSON, which the message's own payload is meant to be; empty if nothing is
   * wrong.
   */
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

  /** What is wrong with JSON; empty if it is valid. */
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
