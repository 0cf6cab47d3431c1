package dev.lanekeeper.worker.store;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.worker.message.DecodedMessage;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.message.SequenceRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A decoded message on its way into the inbox. Immutable.
 *
 * @param sinceDelivery how long ago the broker delivered it, for one that was not held
 * @param heldPosition its place among the held messages of its group, when it comes from there
 * @param receivedAt when the broker delivered it, for one that was held
 * @param keepsBody whether its inbox row has its body
 * @param attemptId a random number by which an attempt recognizes the inbox row that it wrote
 */
public record IncomingMessage(
    DecodedMessage decoded,
    Duration sinceDelivery,
    OptionalLong heldPosition,
    Optional<Instant> receivedAt,
    boolean keepsBody,
    long attemptId) {

  /** A message that the broker delivered. */
  public static IncomingMessage of(DecodedMessage decoded, Duration sinceDelivery) {
    return new IncomingMessage(
        decoded,
        sinceDelivery,
        OptionalLong.empty(),
        Optional.empty(),
        true,
        ThreadLocalRandom.current().nextLong());
  }

  public static IncomingMessage held(DecodedMessage decoded, HeldRow row) {
    return new IncomingMessage(
        decoded,
        Duration.ZERO,
        OptionalLong.of(row.position()),
        Optional.of(row.receivedAt()),
        true,
        ThreadLocalRandom.current().nextLong());
  }

  /** The same message, of whose content the inbox has the fingerprint only. */
  IncomingMessage withoutBody() {
    return new IncomingMessage(decoded, sinceDelivery, heldPosition, receivedAt, false, attemptId);
  }

  public Message message() {
    return decoded.message();
  }

  public RawMessage raw() {
    return decoded.raw();
  }

  public String fingerprint() {
    return decoded.fingerprint();
  }

  /** Returns the JSON fingerprint if the inbox must store it, because it does not keep the body. */
  Optional<String> storedJsonFingerprint() {
    return keepsBody ? Optional.empty() : decoded.jsonFingerprint();
  }

  public GroupKey key() {
    return GroupKey.of(message());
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
    return message().lastInSequence() || raw().isUngrouped();
  }

  /** The state of a group that had no reason to stop, after the message was applied. */
  GroupState stateAfter() {
    return endsGroup() ? GroupState.ENDED : GroupState.OPEN;
  }

  /** The message as it is kept when it cannot be applied. */
  HeldMessage hold(Reason reason, int attempts, Optional<String> error) {
    return new HeldMessage(
        reason,
        decoded.keys(),
        decoded.sequenceRule() == SequenceRule.CONSECUTIVE,
        fingerprint(),
        raw(),
        attempts,
        error);
  }
}
