package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.settings.Phrase;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.config.InvalidRuleException;
import dev.lanekeeper.core.message.KeyRules;
import dev.lanekeeper.core.message.SequenceRule;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.store.group.SequencePolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rules of a consumer group: the settings that determine how messages are filtered, grouped,
 * identified and ordered. Values are strings in command-line syntax. Immutable.
 *
 * @param values the rules that are set; the others have their defaults
 */
public record ConsumerRules(Map<Rule, String> values) {
  public static final ConsumerRules DEFAULT = new ConsumerRules(Map.of());

  public ConsumerRules {
    values = Map.copyOf(values);
  }

  /** Reads rules by their labels. Ignores those that only a later version knows. */
  static ConsumerRules ofLabels(Map<String, String> settings) {
    return new ConsumerRules(
        Stream.of(Rule.values())
            .filter(rule -> settings.containsKey(rule.label()))
            .collect(Collectors.toMap(rule -> rule, rule -> settings.get(rule.label()))));
  }

  /** Returns the value of every rule by its label, including the defaults. */
  Map<String, String> byLabel() {
    return new TreeMap<>(
        Stream.of(Rule.values()).collect(Collectors.toMap(Rule::label, this::get)));
  }

  /** Returns the value of a rule, or its default. */
  public String get(Rule rule) {
    return values.getOrDefault(rule, rule.defaultValue());
  }

  /** Returns whether these rules have all the given values, whose keys are those of settings. */
  public boolean includes(Map<String, String> options) {
    return Stream.of(Rule.values())
        .allMatch(rule -> rule.isSame(get(rule), options.getOrDefault(rule.label(), get(rule))));
  }

  /** Returns a copy in which one rule is set. */
  public ConsumerRules with(Rule rule, String value) {
    return new ConsumerRules(Map.of(rule, value)).orElse(this);
  }

  /** Returns a copy in which unset rules take their values from {@code fallback}. */
  public ConsumerRules orElse(ConsumerRules fallback) {
    Map<Rule, String> merged = new HashMap<>(fallback.values);
    merged.putAll(values);
    return new ConsumerRules(merged);
  }

  /** Returns the rules that are set in {@code recorded} and have a different value here. */
  public List<Rule> changedSince(ConsumerRules recorded) {
    return recorded.values.keySet().stream()
        .filter(rule -> !rule.isSame(get(rule), recorded.get(rule)))
        .sorted()
        .toList();
  }

  /**
   * Returns the rules for extracting the group, dedup key, sequence number and type from a message.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names its option
   */
  public KeyRules keys() {
    SequencePolicy sequences = sequences();
    KeyRules keys =
        new KeyRules(
            KeyRules.parseGroupKey(get(Rule.GROUP_KEY)),
            KeyRules.parseDedupKey(get(Rule.DEDUP_KEY)),
            comparesContent(),
            KeyRules.parseKey(CoreSettings.SEQUENCE_KEY, get(Rule.SEQUENCE_KEY)),
            KeyRules.parseKey(CoreSettings.TYPE_KEY, get(Rule.TYPE_KEY)),
            sequences.rule(),
            sequences.minSequence(),
            Stream.of(get(Rule.IGNORE_TYPES).split(",", -1))
                .map(String::strip)
                .filter(type -> !type.isEmpty())
                .collect(Collectors.toSet()));
    return get(Rule.KEY_ORDER).equals(Rule.KEYS_AS_SENT) ? keys.withKeysAsSent() : keys;
  }

  /**
   * Returns the rules for sequence numbers.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names its option
   */
  public SequencePolicy sequences() {
    SequenceRule rule =
        switch (get(Rule.SEQUENCE_RULE)) {
          case "consecutive" -> SequenceRule.CONSECUTIVE;
          case "rising" -> SequenceRule.RISING;
          case "none" -> SequenceRule.NONE;
          default -> throw invalid(Rule.SEQUENCE_RULE, "consecutive, rising or none");
        };
    FirstSequence first =
        switch (get(Rule.FIRST_SEQUENCE)) {
          case "0" -> FirstSequence.ZERO;
          case "1" -> FirstSequence.ONE;
          case "any" -> FirstSequence.ANY;
          default -> throw invalid(Rule.FIRST_SEQUENCE, "0, 1 or any");
        };
    return new SequencePolicy(rule, first);
  }

  private boolean comparesContent() {
    return switch (get(Rule.DEDUP_COMPARE)) {
      case "content" -> true;
      case "id" -> false;
      default -> throw invalid(Rule.DEDUP_COMPARE, "content or id");
    };
  }

  private IllegalArgumentException invalid(Rule rule, String expected) {
    return new InvalidRuleException(
        Phrase.format("%s is \"%s\"; write %s", rule.setting(), get(rule), expected));
  }
}
