package dev.lanekeeper.core.consumer;

import dev.lanekeeper.common.settings.Spelling;
import dev.lanekeeper.core.config.CoreSettings;
import dev.lanekeeper.core.store.consumer.ConsumerRules;
import dev.lanekeeper.core.store.consumer.RecordedRules;
import dev.lanekeeper.core.store.consumer.Rule;
import dev.lanekeeper.core.telemetry.LogEvent;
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
   * Returns the configured rules with the consumer group's order of keys, which no setting changes.
   * Records the rules that have no value in the database yet.
   */
  public static ConsumerRules resolve(
      Jdbi jdbi, String consumerGroup, ConsumerRules configured, Spelling spelling) {
    ConsumerRules recorded = jdbi.withHandle(handle -> TABLE.read(handle, consumerGroup));
    ConsumerRules rules = configured.with(Rule.KEY_ORDER, recorded.get(Rule.KEY_ORDER));
    jdbi.useTransaction(handle -> TABLE.writeMissing(handle, consumerGroup, rules));
    if (!rules.get(Rule.TAGS).isEmpty() && rules.sequences().isConsecutive()) {
      LogEvent.TAGS_FILTERED
          .line()
          .log(
              spelling.format(
                  "%s filters at the broker. If messages have consecutive sequence numbers, the "
                      + "other messages leave gaps that park their groups: use %s instead. If they have"
                      + " none, %s none turns off this warning",
                  rules.get(Rule.TAGS).startsWith(Rule.SQL_PREFIX)
                      ? CoreSettings.SQL_FILTER
                      : CoreSettings.TAGS,
                  CoreSettings.IGNORE_TYPES,
                  CoreSettings.SEQUENCE_RULE));
    }
    return rules;
  }

  /** Records the rules of a worker that is about to receive. */
  public static void record(
      Jdbi jdbi, String consumerGroup, ConsumerRules rules, Spelling spelling) {
    ConsumerRules recorded = jdbi.withHandle(handle -> TABLE.read(handle, consumerGroup));
    jdbi.useTransaction(handle -> TABLE.write(handle, consumerGroup, rules));
    for (Rule rule : rules.changedSince(recorded)) {
      LogEvent.RULE_CHANGED
          .line()
          .addKeyValue("rule", rule.label())
          .log(
              "{} of consumer group {} was \"{}\" and is \"{}\" now. {}. Held messages keep their"
                  + " keys, unless they had none. Give all workers the same rules",
              spelling.of(rule.setting()),
              consumerGroup,
              recorded.get(rule),
              rules.get(rule),
              rule.effectOfChange());
    }
  }
}
