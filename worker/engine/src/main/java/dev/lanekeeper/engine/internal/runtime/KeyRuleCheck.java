package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Stops the start of a consumer that lacks a key rule which the database has recorded. With the
 * default in its place, known events could be applied again. Immutable.
 *
 * @param given the key rules that the user has set, without the defaults of the kind of handler
 * @param line returns what a user writes to give a setting a value, for this consumer alone
 */
record KeyRuleCheck(ConsumerRules given, BinaryOperator<String> line) {

  /**
   * Compares a consumer's rules with the recorded ones.
   *
   * @throws ProgramException if a rule would change without being set
   */
  void run(ConsumerDefinition consumer, ConsumerRules recorded) {
    ConsumerRules rules = consumer.settings().keyRules();
    // A recorded default can change too, but only as the effect of another rule that is set.
    ConsumerRules defaults =
        consumer.kind().withDefaults(new ConsumerSettings(Map.of())).keyRules();
    List<Rule> missing =
        rules.changedSince(recorded).stream()
            .filter(rule -> rule.isKeyRule() && !given.values().containsKey(rule))
            .filter(defaults.changedSince(recorded)::contains)
            .toList();
    if (!missing.isEmpty()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          String.format(
              Locale.ROOT,
              """
              consumer group %s has recorded key rules that are no longer set. Other rules can apply \
              messages twice or out of order. To keep the recorded rules, set:
              %s
              To change them on purpose, read worker/docs/keys.md#changing-the-rules, and set:
              %s\
              """,
              consumer.label(),
              lines(missing, recorded),
              lines(missing, rules)));
    }
  }

  private String lines(List<Rule> rules, ConsumerRules values) {
    return rules.stream()
        .map(rule -> "  " + line.apply(rule.label(), values.get(rule)))
        .collect(Collectors.joining("\n"));
  }
}
