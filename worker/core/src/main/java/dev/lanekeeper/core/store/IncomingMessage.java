package dev.lanekeeper.core.store;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.config.InboxBody;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.message.SequenceRule;
import dev.lanekeeper.core.store.deferred.DeferredCopy;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.HeldMessage;
import dev.lanekeeper.core.store.held.HeldRow;
import dev.lanekeeper.core.store.held.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;

/**
 * A decoded message on its way into the inbox. Immutable.
 *
 * @param sinceDelivery returns how long ago the broker delivered the message, if it was not held.
 *     It is evaluated when a row is written, so that it includes the time of any handler or
 *     external call that ran before
 * @param heldPosition its place among the held messages of its group, if it was held
 * @param receivedAt when the broker delivered it, if it was held
 * @param keepsBody whether its inbox row has its body
 * @param attemptId a random number by which an attempt recognizes the inbox row that it wrote
 * @param deferredPosition its position among the group's deferred messages; those with a lower
 *     position must be processed first
 */
public record IncomingMessage(
    DecodedMessage decoded,
    Supplier<Duration> sinceDelivery,
    OptionalLong heldPosition,
    Optional<Instant> receivedAt,
    boolean keepsBody,
    long attemptId,
    long deferredPosition) {

  private static final int MAX_KEYS_LENGTH = 512;

  /** Creates a message that the broker delivered. */
  public static IncomingMessage of(DecodedMessage decoded, Supplier<Duration> sinceDelivery) {
    return new IncomingMessage(
        decoded,
        sinceDelivery,
        OptionalLong.empty(),
        Optional.empty(),
        true,
        ThreadLocalRandom.current().nextLong(),
        DeferredCopy.LAST_POSITION);
  }

  public static IncomingMessage held(DecodedMessage decoded, HeldRow row) {
    return new IncomingMessage(
        decoded,
        () -> Duration.ZERO,
        OptionalLong.of(row.position()),
        Optional.of(row.receivedAt()),
        true,
        ThreadLocalRandom.current().nextLong(),
        DeferredCopy.HELD_POSITION);
  }

  /** Returns a copy whose inbox row contains only the fingerprint (hash) of the body. */
  public IncomingMessage withoutBody() {
    return new IncomingMessage(
        decoded, sinceDelivery, heldPosition, receivedAt, false, attemptId, deferredPosition);
  }

  /** Returns a copy with another position among the deferred messages. */
  public IncomingMessage atDeferredPosition(long position) {
    return position == deferredPosition
        ? this
        : new IncomingMessage(
            decoded, sinceDelivery, heldPosition, receivedAt, keepsBody, attemptId, position);
  }

  /** Returns a copy of a held message with its age at the given time of the database. */
  public IncomingMessage at(Instant now) {
    Duration age = Duration.between(receivedAt.orElseThrow(), now);
    return new IncomingMessage(
        decoded, () -> age, heldPosition, receivedAt, keepsBody, attemptId, deferredPosition);
  }

  public Message message() {
    return decoded.message();
  }

  public DedupKey dedupKey() {
    return message().dedupKey();
  }

  public DigestId digestId() {
    return DigestId.of(message().consumerGroup(), dedupKey());
  }

  public OptionalLong sequence() {
    return message().sequence();
  }

  public RawMessage raw() {
    return decoded.raw();
  }

  public String fingerprint() {
    return decoded.fingerprint();
  }

  /**
   * Returns the hash of the body's canonical JSON form, or empty if the inbox keeps the body
   * itself.
   */
  Optional<String> storedJsonFingerprint() {
    return keepsBody ? Optional.empty() : decoded.jsonFingerprint();
  }

  /**
   * Returns as many of the message's RocketMQ keys as fit into the inbox column, or empty if they
   * equal the event id.
   */
  Optional<String> searchableKeys() {
    String keys = raw().keys().replace('\0', ' ');
    int end =
        keys.length() <= MAX_KEYS_LENGTH ? keys.length() : keys.lastIndexOf(' ', MAX_KEYS_LENGTH);
    return end <= 0 || keys.equals(dedupKey().id())
        ? Optional.empty()
        : Optional.of(keys.substring(0, end));
  }

  /** Returns the message's queue and send time, unless the queue is unknown. */
  public Optional<Origin> origin() {
    return raw().queue().map(queue -> new Origin(queue, raw().bornAt().toEpochMilli()));
  }

  /** Returns the send time that the group's row records; 0 without a sequence number. */
  public long sentMillis() {
    return sequence().isPresent() ? raw().bornAt().toEpochMilli() : 0;
  }

  public GroupKey key() {
    return GroupKey.of(message());
  }

  /** Returns whether the message comes from the held messages, and not from the broker. */
  public boolean isHeld() {
    return heldPosition.isPresent();
  }

  /** Returns 1 if the group's count of held messages includes this message, otherwise 0. */
  public int heldCountContribution() {
    return heldPosition.isPresent() ? 1 : 0;
  }

  /** Returns whether this is the last message of its group. */
  public boolean endsGroup() {
    return message().lastInSequence() || raw().isUngrouped();
  }

  /**
   * Returns the group's state after this message is applied, assuming that the group was {@link
   * GroupState#OPEN}.
   */
  GroupState stateAfter() {
    return endsGroup() ? GroupState.ENDED : GroupState.OPEN;
  }

  /** Converts this message to a {@link HeldMessage}. */
  public HeldMessage hold(Reason reason, int attempts, Optional<String> error) {
    return new HeldMessage(
        reason,
        decoded.keys(),
        decoded.sequenceRule() == SequenceRule.CONSECUTIVE,
        fingerprint(),
        raw(),
        attempts,
        error);
  }

  /** Returns the message in the form in which the inbox stores it. */
  public IncomingMessage storedAs(InboxBody form) {
    return switch (form) {
      case KEEP -> this;
      case HASH -> withoutBody();
    };
  }
}
