package dev.lanekeeper.core.message;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import dev.lanekeeper.api.MessageAttributes;
import dev.lanekeeper.common.broker.CompressedBodies;
import dev.lanekeeper.core.config.StoredAdvice;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Decodes raw messages according to a consumer group's {@link KeyRules}, which specify the fields
 * that contain the group, dedup key, sequence number and type. The decoder repairs nothing: a
 * message that does not match the rules is undecodable, and the result contains the reason.
 * Immutable and thread-safe.
 */
public final class Decoder {
  /**
   * The type of a message whose type is read from its body, if that body is the JSON value null.
   */
  static final String NULL_TYPE = "null";

  private final String consumerGroup;
  private final KeyRules rules;
  private final boolean readsStructuredEvents;

  public Decoder(String consumerGroup, KeyRules rules) {
    this.consumerGroup = consumerGroup;
    this.rules = rules;
    // Structured CloudEvents are not unwrapped if the configured dedup key comes from outside the
    // body, because existing handlers with that configuration expect the body as it was sent.
    this.readsStructuredEvents = rules.dedupKey().map(KeyExpression::readsBody).orElse(true);
  }

  /**
   * Returns the message in its final message group. Messages sent without a group initially share
   * one group per queue, and {@code --group-key} may assign another. A message that lacks the
   * fields for that option stays in its queue's group, and {@link #decode(RawMessage)} reports the
   * problem.
   */
  public RawMessage grouped(RawMessage raw) {
    RawMessage message = raw.messageGroup().isEmpty() ? raw.inGroup(QueueGroup.UNKNOWN) : raw;
    try {
      return message.isGroupedByQueue()
          ? message.inGroup(rules.groupKey().groupOf(message))
          : message;
    } catch (UndecodableMessageException noGroupKey) {
      return message;
    }
  }

  /** Decodes a message that {@link #grouped} has returned. */
  public DecodedMessage decode(RawMessage raw) {
    try {
      if (raw.mark().isPresent()) {
        throw new UndecodableMessageException(explain(raw.mark().get()));
      }
      KeyLimit.MESSAGE_GROUP.check(raw.messageGroup());
      boolean isStructured = readsStructuredEvents && Event.isStructured(raw);
      Event event = Event.of(raw, isStructured ? MessageFormat.STRUCTURED : MessageFormat.PLAIN);
      String type = type(event);
      if (rules.ignoredTypes().contains(type)) {
        // Messages of a type that the rules ignore, such as heartbeats, often lack the key fields.
        return decoded(
            event,
            readOr(() -> dedupKey(event), raw.messageIdDedupKey()),
            type,
            sequenceIfValid(event));
      }
      if (raw.isGroupedByQueue()) {
        // Called only to validate: throws if the message stayed in its queue's group because it
        // has no value for the group key.
        rules.groupKey().groupOf(raw);
      }
      return decoded(event, dedupKey(event), type, sequence(event));
    } catch (UndecodableMessageException problem) {
      return undecodable(raw, problem);
    }
  }

  private static String explain(String mark) {
    return switch (mark) {
      case CompressedBodies.TOO_LARGE -> StoredAdvice.BODY_TOO_LARGE.toString();
      case CompressedBodies.EXHAUSTS_HEAP ->
          "its attempts did not end: the worker stopped or crashed while it read the large body,"
              + " which is now stored compressed. To apply it, raise the heap, and redrive it";
      default -> "its body does not match its checksum";
    };
  }

  /**
   * Decodes a message from the database. Its stored dedup key, type and sequence number are kept;
   * the current rules supply only missing values.
   */
  public DecodedMessage decode(RawMessage raw, StoredKeys stored) {
    if (stored.format() == MessageFormat.UNDECODABLE) {
      return decode(raw);
    }
    try {
      Event event = Event.of(raw, stored.format());
      OptionalLong sequence =
          stored.sequence().isPresent() ? stored.sequence() : sequenceIfValid(event);
      return decoded(
          event, stored.dedupKey(), restoredType(event, stored.type().orElse("")), sequence);
    } catch (UndecodableMessageException problem) {
      return undecodable(raw, problem);
    }
  }

  private String restoredType(Event event, String stored) {
    if (stored.isEmpty()) {
      return readOr(() -> type(event), stored);
    }
    // A long message type is stored truncated, so prefer the event's full type if it matches.
    return stored.equals(StoredKeys.storableType(event.type())) ? event.type() : stored;
  }

  private String type(Event event) {
    return rules
        .typeKey()
        .map(rule ->
            rule.readsBody() && ChangeEvents.hasNullBody(event.raw())
                ? NULL_TYPE
                : KeyLimit.TYPE.check(rule.key(event.raw())))
        .orElseGet(event::type);
  }

  /**
   * Returns the dedup key. A structured CloudEvent that lacks the fields of {@code --dedup-key} is
   * identified by its own source and id, and a snapshot row that lacks them by its message id.
   */
  private DedupKey dedupKey(Event event) {
    RawMessage raw = event.raw();
    if (rules.dedupKey().filter(rule -> ChangeEvents.omits(rule, raw)).isPresent()) {
      return raw.messageIdDedupKey();
    }
    DedupKey key =
        rules
            .dedupKey()
            .filter(rule -> event.format() != MessageFormat.STRUCTURED || rule.isPresentIn(raw))
            .map(rule -> new DedupKey(raw.topic(), rule.key(raw, KeyLimit.ID)))
            .orElseGet(event::identity);
    KeyLimit.SOURCE.check(key.source());
    KeyLimit.ID.check(key.id());
    return key;
  }

  private OptionalLong sequence(Event event) {
    if (!hasSequence(event.raw())
        || rules.sequenceKey().filter(rule -> ChangeEvents.omits(rule, event.raw())).isPresent()) {
      return OptionalLong.empty();
    }
    return rules
        .sequenceKey()
        .map(rule -> OptionalLong.of(SequenceNumbers.read(rule, event.raw(), rules.minSequence())))
        .orElseGet(() -> event.extensions().sequence(rules.minSequence()));
  }

  private boolean hasSequence(RawMessage raw) {
    if (rules.sequenceRule() == SequenceRule.NONE || raw.isUngrouped()) {
      return false;
    }
    // A message that is grouped by its queue shares its group with many entities, whose sequence
    // numbers are normally unrelated and therefore ignored. The exception is a user who sets both
    // --group-key queue and --sequence-key, and so declares one sequence for the whole queue.
    return !raw.isGroupedByQueue()
        || (rules.groupKey() instanceof GroupKeyRule.ByQueue && rules.sequenceKey().isPresent());
  }

  private OptionalLong sequenceIfValid(Event event) {
    return readOr(() -> sequence(event), OptionalLong.empty());
  }

  private static <T> T readOr(Supplier<T> reader, T fallback) {
    try {
      return reader.get();
    } catch (UndecodableMessageException missing) {
      return fallback;
    }
  }

  private DecodedMessage decoded(
      Event event, DedupKey dedupKey, String type, OptionalLong sequence) {
    RawMessage raw = event.raw();
    Message message =
        new Message(
            consumerGroup,
            raw.topic(),
            raw.messageGroup(),
            dedupKey,
            type,
            event.attribute(MessageAttributes.SUBJECT),
            event.time(),
            sequence,
            event.extensions().lastInSequence() && !raw.isGroupedByQueue(),
            event.attribute(MessageAttributes.CONTENT_TYPE),
            event.extensions().traceParent(),
            event.attributes(),
            event.payload().bytes(),
            raw.messageId(),
            1,
            Optional.empty());
    boolean hasUnsortedKeys =
        rules.dedupKey().filter(KeyExpression::readsKeysAsSent).isPresent()
            && dedupKey.id().equals(raw.keys())
            && MessageKeys.split(raw.keys()).size() > 1;
    return new DecodedMessage(
        raw,
        message,
        event.format(),
        event.fingerprint(),
        rules.sequenceRule(),
        rules.ignoredTypes().contains(type),
        hasUnsortedKeys,
        rules
            .dedupKey()
            .flatMap(rule -> readOr(() -> KeyAlias.of(raw, rule, dedupKey), Optional.empty())),
        rules.comparesContent(),
        Optional.empty());
  }

  private DecodedMessage undecodable(RawMessage raw, UndecodableMessageException problem) {
    Message placeholder =
        new Message(
            consumerGroup,
            raw.topic(),
            raw.messageGroup(),
            raw.messageIdDedupKey(),
            Event.of(raw, MessageFormat.PLAIN).type(),
            Optional.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            false,
            Optional.empty(),
            Optional.empty(),
            raw.properties(),
            raw.body(),
            raw.messageId(),
            1,
            Optional.empty());
    return new DecodedMessage(
        raw,
        placeholder,
        MessageFormat.UNDECODABLE,
        placeholder.fingerprint().hex(),
        rules.sequenceRule(),
        false,
        false,
        Optional.empty(),
        rules.comparesContent(),
        Optional.of(problem));
  }
}
