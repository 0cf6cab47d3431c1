package dev.lanekeeper.worker.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Payload;
import java.util.Optional;

/** The text of a payload that an operator has edited in a form. Immutable. */
record EditedPayload(String text) {
  /**
   * Returns the new payload of a head. Browsers send CRLF line endings, which are kept only if the
   * head has them.
   *
   * @throws NotPossibleException if the payload is invalid or unchanged
   */
  Payload replacing(HeldMessage head) {
    Optional<String> before = BodyText.decode(head.raw().body());
    boolean usesCrLf = before.filter(old -> old.contains("\r\n")).isPresent();
    Payload payload = new Payload((usesCrLf ? text : text.replace("\r\n", "\n")).getBytes(UTF_8));
    Optional<String> problem = payload.jsonProblem(head);
    NotPossibleException.unless(problem.isEmpty(), "the payload " + problem.orElse(""));
    NotPossibleException.unless(
        !payload.fingerprint(head).equals(head.fingerprint()), "the payload is the same as before");
    return payload;
  }
}
