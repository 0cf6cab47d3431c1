package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.output.ShellWord;
import dev.lanekeeper.common.settings.SettingName;
import dev.lanekeeper.core.consumer.ConsumerDefinition;
import dev.lanekeeper.core.consumer.HandlerKind;
import dev.lanekeeper.core.settings.ConsumerSettings;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.Rule;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Stops the start of a consumer that lacks a key rule which the database has recorded. With the
 * default in its place, known events could be applied again. Immutable.
 *
 * @param given the key rules that the user has set, without the defaults of the kind of handler
 * @param line returns what a user writes to give a setting a value, for this consumer alone
 */
public record KeyRuleCheck(ConsumerRules given, BinaryOperator<String> line) {
  /** Returns the lines of {@code worker.jar}, which for one of several topics are file keys. */
  public static BinaryOperator<String> workerLine(String topic, boolean isOneOfSeveral) {
    return (name, value) ->
        isOneOfSeveral
            ? "topics." + topic + "." + name + "=" + value
            : SettingName.of(name) + " " + ShellWord.of(value);
  }

  /**
   * Compares a consumer's rules with the recorded ones.
   *
   * @throws ProgramException if a rule would change without being set
   */
  void run(ConsumerDefinition consumer, ConsumerRules recorded) {
    Optional<String> remedy = remedy(consumer.kind(), consumer.settings().keyRules(), recorded);
    if (remedy.isPresent()) {
      throw new ProgramException(
          ErrorCategory.CONFIGURATION,
          problem(consumer.label())
              + ". Other rules can apply messages twice or out of order. "
              + remedy.get());
    }
  }

  public static String problem(String consumer) {
    return "consumer group " + consumer + " has recorded key rules that are no longer set";
  }

  /** Returns the lines to set, or empty if no rule would change without being set. */
  public Optional<String> remedy(HandlerKind kind, ConsumerRules rules, ConsumerRules recorded) {
    // A recorded default can change too, but only as the effect of another rule that is set.
    ConsumerRules defaults = kind.withDefaults(new ConsumerSettings(Map.of())).keyRules();
    List<Rule> missing =
        rules.changedSince(recorded).stream()
            .filter(rule -> rule.isKeyRule() && !given.values().containsKey(rule))
            .filter(defaults.changedSince(recorded)::contains)
            .toList();
    if (missing.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        String.join(
            "\n",
            "To keep the recorded rules, set:",
            lines(missing, recorded),
            "To change them on purpose, read worker/docs/keys.md#changing-the-rules, and set:",
            lines(missing, rules)));
  }

  private String lines(List<Rule> rules, ConsumerRules values) {
    return rules.stream()
        .map(rule -> "  " + line.apply(rule.label(), values.get(rule)))
        .collect(Collectors.joining("\n"));
  }
}
