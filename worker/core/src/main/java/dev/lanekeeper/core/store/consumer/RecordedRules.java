package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.core.message.GroupKeyRule;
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

  private static final String ANY_WORKER =
      "select 1 from worker where consumer_group = :consumer_group";

  private static final String ANY_GROUP =
      "select 1 from message_group where consumer_group = :consumer_group";

  private static final String ANY_HELD_WITHOUT_GROUP =
      """
      select 1
        from held_message
       where consumer_group = :consumer_group and message_group = message_id
      """;

  /**
   * Finds evidence that an earlier version finished processing a message that was sent without a
   * message group. Such a message leaves an ended group that is named after its message id, and
   * that group is kept longer than the inbox row.
   */
  private static final String ANY_SETTLED_WITHOUT_GROUP =
      """
      select 1
        from message_group known
       where consumer_group = :consumer_group and state = 'ended' and last_sequence = 0
         and not exists (select 1
                           from inbox settled
                          where settled.consumer_group = known.consumer_group
                            and settled.topic = known.topic
                            and settled.message_group = known.name
                            and settled.message_id <> known.name)
      """;

  /**
   * Returns the recorded rules. For a new consumer group, no rule is set.
   *
   * <p>Earlier versions recorded no rules. If only such versions have used the consumer group, the
   * result reproduces their behavior: the RocketMQ keys of a message form its event id in the order
   * given, without being sorted. If the database shows that messages were sent without a group, the
   * result also puts each such message in its own group.
   */
  public ConsumerRules read(Handle handle, String consumerGroup) {
    // Check for earlier use before reading the rules. A worker that starts concurrently records
    // its rules before any other row, so it cannot be mistaken for an earlier version.
    boolean isUsed =
        exists(handle, ANY_WORKER, consumerGroup) || exists(handle, ANY_GROUP, consumerGroup);
    ConsumerRules recorded = rows(handle, consumerGroup);
    if (!isUsed || !recorded.values().isEmpty()) {
      return recorded;
    }
    ConsumerRules inferred = recorded.with(Rule.KEY_ORDER, Rule.KEYS_AS_SENT);
    return exists(handle, ANY_HELD_WITHOUT_GROUP, consumerGroup)
            || exists(handle, ANY_SETTLED_WITHOUT_GROUP, consumerGroup)
        ? inferred.with(Rule.GROUP_KEY, GroupKeyRule.MESSAGE)
        : inferred;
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

  private static ConsumerRules rows(Handle handle, String consumerGroup) {
    Map<String, String> settings =
        handle
            .createQuery(READ)
            .bind("consumer_group", consumerGroup)
            .map((row, context) -> Map.entry(row.getString("name"), row.getString("setting")))
            .collectToMap(Map.Entry::getKey, Map.Entry::getValue);
    return ConsumerRules.ofLabels(settings);
  }

  private static boolean exists(Handle handle, String query, String consumerGroup) {
    return handle
        .createQuery(query + " fetch first 1 row only")
        .bind("consumer_group", consumerGroup)
        .mapTo(Integer.class)
        .findOne()
        .isPresent();
  }
}
