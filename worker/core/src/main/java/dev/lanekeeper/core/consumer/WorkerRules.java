package dev.lanekeeper.core.consumer;

import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.telemetry.LogEvent;
import java.util.function.UnaryOperator;
import org.jdbi.v3.core.Jdbi;

/**
 * Determines the rules by which a starting worker identifies and orders messages, such as {@code
 * --group-key}. Records them in the database, and logs how they differ from those of the previous
 * start.
 */
public final class WorkerRules {

  private static final RecordedRules TABLE = new RecordedRules();

  private WorkerRules() {}

  /**
   * Returns the rules that the worker has to use. Call it before the worker writes any other row.
   */
  public static ConsumerRules resolve(
      Jdbi jdbi, String consumerGroup, ConsumerRules configured, UnaryOperator<String> spelling) {
    ConsumerRules recorded = jdbi.withHandle(handle -> TABLE.read(handle, consumerGroup));
    ConsumerRules rules = configured.orElse(recorded.inherited());
    jdbi.useTransaction(
        handle -> TABLE.writeMissing(handle, consumerGroup, recorded.orElse(rules)));
    if (!rules.get(Rule.GROUP_KEY).equals(configured.get(Rule.GROUP_KEY))) {
      LogEvent.RULE_KEPT
          .line()
          .log(
              spelling.apply(
                  "consumer group {} keeps --group-key message, so messages without a group have no"
                      + " order. Set --group-key queue to keep the order of each queue, or --group-key"
                      + " message to turn off this warning"),
              consumerGroup);
    }
    if (!rules.get(Rule.TAGS).isEmpty() && rules.sequences().isConsecutive()) {
      LogEvent.TAGS_FILTERED
          .line()
          .log(
              spelling.apply(
                  (rules.get(Rule.TAGS).startsWith(Rule.SQL_PREFIX) ? "--sql-filter" : "--tags")
                      + " filters at the broker. If messages have consecutive sequence numbers, the"
                      + " other messages leave gaps that park their groups: use --ignore-types instead. If"
                      + " they have none, --sequence-rule none turns off this warning"));
    }
    return rules;
  }

  /** Records the rules of a worker that is about to receive. */
  public static void record(
      Jdbi jdbi, String consumerGroup, ConsumerRules rules, UnaryOperator<String> spelling) {
    ConsumerRules recorded = jdbi.withHandle(handle -> TABLE.read(handle, consumerGroup));
    jdbi.useTransaction(handle -> TABLE.write(handle, consumerGroup, rules));
    for (Rule rule : rules.changedSince(recorded)) {
      LogEvent.RULE_CHANGED
          .line()
          .addKeyValue("rule", rule.label())
          .log(
              "{} of consumer group {} was \"{}\" and is \"{}\" now. {}. Held messages keep their"
                  + " keys, unless they had none. Give all workers the same rules",
              spelling.apply(rule.option()),
              consumerGroup,
              recorded.get(rule),
              rules.get(rule),
              rule.effectOfChange());
    }
  }
}
