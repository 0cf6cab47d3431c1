package dev.lanekeeper.core.store.consumer;

import java.util.List;
import java.util.Map;
import org.jdbi.v3.core.Handle;

/**
 * Stores the rules with which the workers of each consumer group last received. Rules are the
 * settings that determine how messages are filtered, grouped, identified and ordered. Stateless and
 * thread-safe.
 */
public final class RecordedRules {
  private static final String READ =
      "select name, setting from consumer_rule where consumer_group = :consumer_group";

  private static final String INSERT =
      """
      insert into consumer_rule (consumer_group, name, setting, changed_at)
      values (:consumer_group, :name, :setting, current_timestamp)
      on conflict do nothing
      """;

  private static final String UPDATE =
      """
      update consumer_rule
         set setting = :setting,
             changed_at = current_timestamp
       where consumer_group = :consumer_group and name = :name and setting <> :setting
      """;

  /** Returns the recorded rules. For a new consumer group, no rule is set. */
  public ConsumerRules read(Handle handle, String consumerGroup) {
    Map<String, String> settings =
        handle
            .createQuery(READ)
            .bind("consumer_group", consumerGroup)
            .map((row, _) -> Map.entry(row.getString("name"), row.getString("setting")))
            .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    return ConsumerRules.ofLabels(settings);
  }

  /** Records the value of every rule. The caller provides the transaction. */
  public void write(Handle handle, String consumerGroup, ConsumerRules rules) {
    write(handle, consumerGroup, rules, List.of(INSERT, UPDATE));
  }

  /** Records the value of each rule that has none yet. The caller provides the transaction. */
  public void writeMissing(Handle handle, String consumerGroup, ConsumerRules rules) {
    write(handle, consumerGroup, rules, List.of(INSERT));
  }

  private static void write(
      Handle handle, String consumerGroup, ConsumerRules rules, List<String> statements) {
    for (Rule rule : Rule.values()) {
      for (String sql : statements) {
        handle
            .createUpdate(sql)
            .bind("consumer_group", consumerGroup)
            .bind("name", rule.label())
            .bind("setting", rules.get(rule))
            .execute();
      }
    }
  }
}
