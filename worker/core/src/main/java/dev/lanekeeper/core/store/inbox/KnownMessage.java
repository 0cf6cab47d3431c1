package dev.lanekeeper.core.store.inbox;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.config.StoredAdvice;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.message.KeyAlias;
import dev.lanekeeper.core.message.MessageKeys;
import dev.lanekeeper.core.store.IncomingMessage;
import dev.lanekeeper.core.store.held.HeldMessage;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * A recorded message that has the dedup key or the sequence of an arriving one. Immutable.
 *
 * @param fate its fate; always {@link Fate#HELD} if it was read from the table of held messages,
 *     even for a dead letter
 * @param result what the handler returned when it was applied
 */
public record KnownMessage(
    DedupKey dedupKey, KnownContent content, Fate fate, Optional<String> result) {

  /**
   * The {@code source} value of the inbox rows that mark sequence numbers that an operator has
   * skipped.
   */
  static final String SKIPPED_GAP = "lanekeeper:skipped-gap";

  /** Reads a row of the inbox. */
  static KnownMessage settled(ResultSet row) throws SQLException {
    return new KnownMessage(
        new DedupKey(row.getString("source"), row.getString("event_id")),
        MessageDetails.read(row),
        Fate.ofLabel(row.getString("fate")),
        Optional.ofNullable(row.getString("result")));
  }

  static KnownMessage expired(DedupKey dedupKey, EventDigest digest) {
    return new KnownMessage(dedupKey, digest, digest.fate(), Optional.empty());
  }

  /**
   * Returns the row of a message that the current transaction applies, still without its result.
   */
  public static KnownMessage applied(IncomingMessage message) {
    return new KnownMessage(
        message.dedupKey(),
        MessageDetails.of(
            message.raw(), Optional.of(message.decoded().recordedType()), message.fingerprint()),
        Fate.APPLIED,
        Optional.empty());
  }

  public static KnownMessage held(HeldMessage message) {
    return new KnownMessage(
        message.dedupKey(),
        MessageDetails.of(message.raw(), message.keys().type(), message.fingerprint()),
        Fate.HELD,
        Optional.empty());
  }

  private Optional<MessageDetails> details() {
    return content instanceof MessageDetails details ? Optional.of(details) : Optional.empty();
  }

  /** Returns whether this row marks a sequence number that an operator has skipped. */
  public boolean isSkippedGap() {
    return dedupKey.source().equals(SKIPPED_GAP);
  }

  /**
   * Returns whether the incoming message has the same dedup key, the same named group and, if it is
   * compared, the same content.
   */
  public boolean isSame(IncomingMessage incoming) {
    return isSameApartFromGroup(incoming) && hasGroupOf(incoming);
  }

  private boolean isSameApartFromGroup(IncomingMessage incoming) {
    return hasKeyOf(incoming) && (!incoming.decoded().comparesContent() || hasContentOf(incoming));
  }

  /**
   * Ignores the group of a redelivered message, which differs only if the group key was changed.
   */
  private boolean hasGroupOf(IncomingMessage incoming) {
    return !isAnotherCopy(incoming)
        || dedupKey.equals(incoming.raw().messageIdDedupKey())
        || incoming.raw().namedGroup().map(content::mayHaveGroup).orElse(true);
  }

  /**
   * Returns whether the arriving message has a different RocketMQ message id. If so, it is not a
   * redelivery: the producer has resent the event or reused its key. A digest has no message id, so
   * each of its repeats counts as resent.
   */
  public boolean isAnotherCopy(IncomingMessage incoming) {
    return details().filter(it -> it.messageId().equals(incoming.raw().messageId())).isEmpty();
  }

  private boolean hasKeyOf(IncomingMessage incoming) {
    DedupKey other = incoming.dedupKey();
    return dedupKey.equals(other)
        || hasAliasOf(incoming)
        || (incoming.decoded().hasUnsortedKeys()
            && dedupKey.source().equals(other.source())
            && MessageKeys.sorted(dedupKey.id()).equals(MessageKeys.sorted(other.id())));
  }

  /**
   * Returns whether this message has the alias of the incoming one, and can come from the producer
   * that would send it. Two ids of one producer are two events, however they are spelled.
   */
  boolean hasAliasOf(IncomingMessage incoming) {
    Optional<KeyAlias> alias = incoming.decoded().alias();
    if (alias.isEmpty() || !alias.get().dedupKey().equals(dedupKey)) {
      return false;
    }
    return switch (alias.get().kind()) {
      case PLAIN -> true;
      case ENCODED -> !content.wasHashedAsBytes();
      case AMBIGUOUS -> content.wasHashedAsBytes() || hasContentOf(incoming);
    };
  }

  private boolean hasContentOf(IncomingMessage incoming) {
    return hasTypeOf(incoming)
        && (content.hasFingerprint(incoming.fingerprint()) || hasJsonOf(incoming));
  }

  /** Compares canonical forms. With a JSON content type, the fingerprint itself is canonical. */
  private boolean hasJsonOf(IncomingMessage incoming) {
    String other = incoming.decoded().jsonFingerprint().orElseGet(incoming::fingerprint);
    return content.hasFingerprint(other) || content.hasJsonFingerprint(other);
  }

  private boolean hasTypeOf(IncomingMessage incoming) {
    // Ignore the type of a redelivered message: it can differ only if --type-key, the option that
    // extracts the type, was changed.
    return !isAnotherCopy(incoming) || content.mayHaveType(incoming.decoded().recordedType());
  }

  /** Describes how the arriving message conflicts with this one, and the likely cause. */
  public String difference(IncomingMessage incoming) {
    String topic = details().map(MessageDetails::topic).orElse(incoming.raw().topic());
    String where = fate == Fate.HELD ? "held" : "settled";
    if (!hasKeyOf(incoming)) {
      return "another message was "
          + where
          + " under the same sequence with another dedup key: "
          + (hasContentOf(incoming)
              ? "the content is the same, only the id differs: it was "
                  + dedupKey
                  + ", now it is "
                  + incoming.dedupKey()
                  + StoredAdvice.DEDUP_KEY_CHANGED
              : fingerprints(incoming));
    }
    if (isSameApartFromGroup(incoming)) {
      return "another message was "
          + where
          + " under the same dedup key, but in "
          + details()
              .flatMap(MessageDetails::namedGroup)
              .map(group -> "the message group " + ErrorText.quoted(group))
              .orElse("another message group")
          + ". An id must be unique across all groups, not only within each account or order";
    }
    return "another message was "
        + where
        + " under the same dedup key: "
        + contentDifference(incoming)
        + (hasTypeOf(incoming)
            ? StoredAdvice.CONFLICT.toString()
            : ". An id must be unique for each event, not for each order or article")
        + (topic.equals(incoming.raw().topic())
            ? ""
            : ". It came from topic "
                + topic
                + ": use one consumer group for each topic, or another source in each");
  }

  /** Describes how a duplicate that was sent again differs from this message, if it does. */
  public Optional<String> ignoredDifference(IncomingMessage duplicate) {
    return isAnotherCopy(duplicate) && !hasContentOf(duplicate)
        ? Optional.of(contentDifference(duplicate))
        : Optional.empty();
  }

  private String contentDifference(IncomingMessage incoming) {
    if (!(content instanceof MessageDetails details)) {
      return (hasTypeOf(incoming) ? "its body" : "its type") + " differs; its details have expired";
    }
    if (!hasTypeOf(incoming)) {
      return "its type is \""
          + details.type().orElse("")
          + "\", this one's is \""
          + incoming.decoded().recordedType()
          + "\"";
    }
    return details
        .body()
        .flatMap(incoming.raw().content()::differingFields)
        .map(fields -> "the bodies differ at " + fields)
        .orElseGet(() -> fingerprints(incoming));
  }

  private String fingerprints(IncomingMessage incoming) {
    return "its fingerprint is "
        + details().map(MessageDetails::fingerprint).orElse("unknown")
        + ", this one's "
        + incoming.fingerprint();
  }
}
