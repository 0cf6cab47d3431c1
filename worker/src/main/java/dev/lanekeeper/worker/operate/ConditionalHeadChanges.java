package dev.lanekeeper.worker.operate;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.lanekeeper.core.message.BodyText;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.engine.internal.operate.CommandHints;
import dev.lanekeeper.engine.internal.operate.GroupOperations;
import dev.lanekeeper.engine.internal.operate.NotPossibleException;
import dev.lanekeeper.engine.internal.operate.Operator;
import dev.lanekeeper.engine.internal.operate.ParkedGroup;
import dev.lanekeeper.engine.internal.operate.Payload;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Changes the head of a parked group (the held message that blocks it) only if it is still the
 * message that the operator saw. Thread-safe.
 */
public final class ConditionalHeadChanges {
  private final Jdbi jdbi;
  private final CommandHints commands;
  private final GroupOperations groups;

  public ConditionalHeadChanges(Jdbi jdbi, CommandHints commands) {
    this.jdbi = jdbi;
    this.commands = commands;
    this.groups = new GroupOperations(jdbi, commands);
  }

  /** Returns a text that identifies a message and its payload within the group. */
  public static String identity(HeldMessage head) {
    return head.dedupKey() + " " + head.fingerprint();
  }

  /**
   * Skips the head, as {@link GroupOperations#skipHead} does.
   *
   * @param expectedIdentity the expected {@link #identity} of the head
   * @return a description of the skipped messages
   * @throws NotPossibleException if the head has changed or cannot be skipped
   */
  public String skip(GroupKey key, String expectedIdentity, Operator operator) {
    return jdbi.inTransaction(
        handle -> {
          lock(handle, key, expectedIdentity);
          return groups.skipHead(handle, key, operator);
        });
  }

  /**
   * Replaces the head's payload, as {@link GroupOperations#replaceHead} does.
   *
   * @param expectedIdentity the expected {@link #identity} of the head
   * @throws NotPossibleException if the head has changed or cannot be replaced, or the payload is
   *     unchanged or invalid
   */
  public void correct(GroupKey key, String expectedIdentity, String text, Operator operator) {
    jdbi.useTransaction(
        handle -> {
          HeldMessage head = lock(handle, key, expectedIdentity);
          Payload payload = new Payload(encodePayload(text, head));
          NotPossibleException.unless(
              !payload.fingerprint(head).equals(head.fingerprint()),
              "the payload is the same as before");
          groups.replaceHead(handle, key, payload, operator);
        });
  }

  /**
   * Restores the head's original payload, as {@link GroupOperations#revertHead} does.
   *
   * @param expectedIdentity the expected {@link #identity} of the head
   * @throws NotPossibleException if the head has changed or cannot be reverted
   */
  public void revert(GroupKey key, String expectedIdentity, Operator operator) {
    jdbi.useTransaction(
        handle -> {
          lock(handle, key, expectedIdentity);
          groups.revertHead(handle, key, operator);
        });
  }

  private HeldMessage lock(Handle handle, GroupKey key, String expectedIdentity) {
    HeldMessage head = ParkedGroup.lock(handle, key, commands).head().message();
    NotPossibleException.unless(
        identity(head).equals(expectedIdentity),
        "the first message of "
            + key
            + " has changed since you opened this page. Look at it again");
    return head;
  }

  /**
   * Encodes a payload that was edited in the web console. Browsers send CRLF line endings, which
   * are kept only if the original payload had them.
   */
  private static byte[] encodePayload(String text, HeldMessage head) {
    Optional<String> before = BodyText.decode(head.raw().body());
    boolean usesCrLf = before.filter(old -> old.contains("\r\n")).isPresent();
    byte[] body = (usesCrLf ? text : text.replace("\r\n", "\n")).getBytes(UTF_8);
    Optional<String> problem = new Payload(body).jsonProblem(head);
    NotPossibleException.unless(problem.isEmpty(), "the payload " + problem.orElse(""));
    return body;
  }
}
