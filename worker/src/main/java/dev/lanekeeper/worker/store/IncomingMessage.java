package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.worker.message.RawMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A decoded message on its way into the inbox. Immutable.
 *
 * @param message what it means
 * @param raw what the broker delivered
 * @param fingerprint of the payload, 64 hexadecimal digits
 * @param sinceDelivery how long ago the broker delivered it, for one that was not held
 * @param heldPosition its place among the held messages of its group, when it comes from there
 * @param receivedAt when the broker delivered it, for one that was held
 * @param keepsBody whether its inbox row has its body
 * @param attemptId a random number by which an attempt recognizes the inbox row that it wrote
 */
public record IncomingMessage(
    Message message,
    RawMessage raw,
    String fingerprint,
    Duration sinceDelivery,
    OptionalLong heldPosition,
    Optional<Instant> receivedAt,
    boolean keepsBody,
    long attemptId) {

  /** A message that the broker delivered. */
  public static IncomingMessage of(Message message, RawMessage raw, Duration sinceDelivery) {
    return new IncomingMessage(
        message,
        raw,
        message.fingerprint().hex(),
        sinceDelivery,
        OptionalLong.empty(),
        Optional.empty(),
        true,
        ThreadLocalRandom.current().nextLong());
  }

  public static IncomingMessage held(Message message, HeldRow row) {
    return new IncomingMessage(
        message,
        row.message().raw(),
        message.fingerprint().hex(),
        Duration.ZERO,
        OptionalLong.of(row.position()),
        Optional.of(row.receivedAt()),
        true,
        ThreadLocalRandom.current().nextLong());
  }

  /** The same message, of whose content the inbox has the fingerprint only. */
  IncomingMessage withoutBody() {
    return new IncomingMessage(
        message, raw, fingerprint, sinceDelivery, heldPosition, receivedAt, false, attemptId);
  }

  public GroupKey key() {
    return GroupKey.of(message);
  }

  /** Whether it comes from the held messages, and not from the broker. */
  public boolean isHeld() {
    return heldPosition.isPresent();
  }

  /** By how many its settling lowers the number of held messages. */
  public int heldBefore() {
    return heldPosition.isPresent() ? 1 : 0;
  }

  /** Whether nothing can follow it in its group. */
  public boolean endsGroup() {
    return message.lastInSequence() || raw.isUngrouped();
  }

  /** The state of a group that had no reason to stop, after the message was applied. */
  GroupState stateAfter() {
    return endsGroup() ? GroupState.ENDED : GroupState.OPEN;
  }

  /** The message as it is kept when it cannot be applied. */
  HeldMessage hold(Reason reason, int attempts, Optional<String> error) {
    return new HeldMessage(
        reason, message.dedupKey(), message.sequence(), fingerprint, raw, attempts, error);
  }
}
