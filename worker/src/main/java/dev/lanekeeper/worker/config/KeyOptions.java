package dev.lanekeeper.worker.config;

import dev.lanekeeper.program.ExitCode;
import dev.lanekeeper.program.ProgramException;
import dev.lanekeeper.program.help.InSection;
import dev.lanekeeper.program.help.Section;
import dev.lanekeeper.program.settings.Problems;
import dev.lanekeeper.worker.consumer.ConsumerRules;
import dev.lanekeeper.worker.consumer.Rule;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The rules for keys and sequence numbers; a picocli mixin. Filled by picocli, then only read. */
@InSection(Section.PROCESSING)
final class KeyOptions {
  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--dedup-key",
      paramLabel = "RULE",
      defaultValue = "cloudevents",
      description =
          "Where to find the stable ID of a message: cloudevents (source and id), message-id, or fields. Fields are key, tag, property:NAME and json:/pointer, or several of them separated by commas. With message-id, an event that the application sends twice is applied twice. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String dedupKey = "cloudevents";

  @Option(
      names = "--group-key",
      paramLabel = "RULE",
      description =
          "The message group of messages that were sent without one: queue, message, or fields as for --dedup-key. With queue, each queue keeps its order. With message, there is no order. Default: queue, or message if the consumer group already uses it.")
  @InSection(Section.RARE)
  private @Nullable String groupKey;

  @Option(
      names = "--sequence-key",
      paramLabel = "RULE",
      defaultValue = "cloudevents",
      description =
          "Where to find the sequence number: cloudevents (the optional sequence extension), or fields as for --dedup-key. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String sequenceKey = "cloudevents";

  @Option(
      names = "--type-key",
      paramLabel = "RULE",
      defaultValue = "cloudevents",
      description =
          "Where to find the type: cloudevents (the type attribute, or else the tag), or fields as for --dedup-key. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String typeKey = "cloudevents";

  @Option(
      names = "--sequence-rule",
      paramLabel = "RULE",
      defaultValue = "consecutive",
      description =
          "What sequence numbers mean: consecutive, rising or none. With consecutive, a message waits for missing numbers. With rising, gaps are normal, and a new event whose number is not higher is recorded as stale. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String sequenceRule = "consecutive";

  @Option(
      names = "--first-sequence",
      paramLabel = "0|1|any",
      defaultValue = "1",
      description =
          "The first number of a consecutive sequence: 0, 1 or any. Use any for a topic whose first messages are gone. Default: ${DEFAULT-VALUE}.")
  @InSection(Section.RARE)
  private String firstSequence = "1";

  @Option(
      names = "--ignore-types",
      paramLabel = "TYPES",
      description =
          "The types to settle without running the handler, separated by commas. These messages still advance the sequence.")
  @InSection(Section.RARE)
  private @Nullable String ignoreTypes;

  /**
   * Returns the rules that are on the command line, or that a setting has changed from their
   * default.
   */
  ConsumerRules rules() {
    Map<Rule, String> values = new EnumMap<>(Rule.class);
    putIfSet(values, Rule.DEDUP_KEY, dedupKey);
    putIfSet(values, Rule.GROUP_KEY, groupKey);
    putIfSet(values, Rule.SEQUENCE_KEY, sequenceKey);
    putIfSet(values, Rule.TYPE_KEY, typeKey);
    putIfSet(values, Rule.SEQUENCE_RULE, sequenceRule);
    putIfSet(values, Rule.FIRST_SEQUENCE, firstSequence);
    putIfSet(values, Rule.IGNORE_TYPES, ignoreTypes);
    return new ConsumerRules(values);
  }

  private void putIfSet(Map<Rule, String> values, Rule rule, @Nullable String value) {
    OptionSpec option = spec.findOption(rule.option());
    boolean isExplicit =
        option != null
            && (option.defaultValue() == null || !option.originalStringValues().isEmpty());
    if (value != null && (isExplicit || !value.equals(rule.defaultValue()))) {
      values.put(rule, value);
    }
  }

  /**
   * Checks each rule, then their combination, and throws a {@link ProgramException} with all
   * problems.
   */
  void check() {
    ConsumerRules rules = rules();
    // Every valid key is allowed with rising sequences.
    ConsumerRules lenient = ConsumerRules.DEFAULT.with(Rule.SEQUENCE_RULE, "rising");
    Problems problems = new Problems();
    for (Rule rule : Rule.values()) {
      problems.collect(() -> check(lenient.with(rule, rules.get(rule))));
    }
    problems.throwIfAny();
    check(rules);
  }

  /** Throws a {@link ProgramException} if the rules are invalid. */
  static void check(ConsumerRules rules) {
    try {
      rules.keys();
    } catch (IllegalArgumentException invalid) {
      throw new ProgramException(ExitCode.USAGE, String.valueOf(invalid.getMessage()), invalid);
    }
  }
}
