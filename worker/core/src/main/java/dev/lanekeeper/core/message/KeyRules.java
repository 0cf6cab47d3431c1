package dev.lanekeeper.core.message;

import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.common.settings.Setting;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.InvalidRuleException;
import java.util.Optional;
import java.util.Set;

/**
 * The rules for extracting the group, dedup key, sequence number and type from a message. Where no
 * field is configured, the corresponding CloudEvents attribute is used. Immutable.
 *
 * @param comparesContent whether a known dedup key with other content is a conflict, and not a
 *     duplicate
 * @param minSequence the lowest valid sequence number, 0 or 1
 * @param ignoredTypes the types that are recorded as ignored without calling the handler
 */
public record KeyRules(
    GroupKeyRule groupKey,
    Optional<KeyExpression> dedupKey,
    boolean comparesContent,
    Optional<KeyExpression> sequenceKey,
    Optional<KeyExpression> typeKey,
    SequenceRule sequenceRule,
    int minSequence,
    Set<String> ignoredTypes) {

  /**
   * The value with which an option such as {@code --dedup-key} selects the CloudEvents attribute.
   */
  public static final String CLOUD_EVENTS = "cloudevents";

  /** The default rules for a new consumer group. */
  public static final KeyRules DEFAULT =
      new KeyRules(
          new GroupKeyRule.ByQueue(),
          Optional.empty(),
          true,
          Optional.empty(),
          Optional.empty(),
          SequenceRule.CONSECUTIVE,
          1,
          Set.of());

  public KeyRules {
    ignoredTypes = Set.copyOf(ignoredTypes);
    int parts = sequenceKey.map(KeyExpression::size).orElse(1);
    if (parts > SequenceNumbers.MAX_PARTS) {
      throw new InvalidRuleException(
          Phrase.format(
              "%s can have at most %s fields",
              CoreSettings.SEQUENCE_KEY, SequenceNumbers.MAX_PARTS));
    }
    if (parts > 1 && sequenceRule == SequenceRule.CONSECUTIVE) {
      throw new InvalidRuleException(
          Phrase.format(
              "%s with several fields needs %s rising",
              CoreSettings.SEQUENCE_KEY, CoreSettings.SEQUENCE_RULE));
    }
  }

  /** Parses {@code --group-key}, or throws an {@link IllegalArgumentException}. */
  public static GroupKeyRule parseGroupKey(String text) {
    return switch (text) {
      case GroupKeyRule.QUEUE -> new GroupKeyRule.ByQueue();
      case GroupKeyRule.MESSAGE -> new GroupKeyRule.ByMessage();
      default ->
          new GroupKeyRule.ByFields(
              KeyExpression.parse(
                  CoreSettings.GROUP_KEY, text, GroupKeyRule.QUEUE, GroupKeyRule.MESSAGE));
    };
  }

  /** Parses {@code --dedup-key}, or throws an {@link IllegalArgumentException}. */
  public static Optional<KeyExpression> parseDedupKey(String text) {
    return text.equals(CLOUD_EVENTS)
        ? Optional.empty()
        : Optional.of(
            KeyExpression.parse(
                CoreSettings.DEDUP_KEY, text, CLOUD_EVENTS, MessageField.MESSAGE_ID.name()));
  }

  /**
   * Parses {@code --sequence-key} or {@code --type-key}, or throws an {@link
   * IllegalArgumentException}.
   */
  public static Optional<KeyExpression> parseKey(Setting<?> option, String text) {
    return text.equals(CLOUD_EVENTS)
        ? Optional.empty()
        : Optional.of(KeyExpression.parse(option, text, CLOUD_EVENTS));
  }

  /**
   * Returns rules that leave a message's RocketMQ keys unsorted, in the producer's order, as
   * earlier versions did. In consumer groups that those versions have used, the stored message
   * groups, dedup keys and idempotency keys depend on that order.
   */
  public KeyRules withKeysAsSent() {
    GroupKeyRule group =
        groupKey instanceof GroupKeyRule.ByFields rule
            ? new GroupKeyRule.ByFields(rule.fields().withKeysAsSent())
            : groupKey;
    return new KeyRules(
        group,
        dedupKey.map(KeyExpression::withKeysAsSent),
        comparesContent,
        sequenceKey,
        typeKey,
        sequenceRule,
        minSequence,
        ignoredTypes);
  }
}
