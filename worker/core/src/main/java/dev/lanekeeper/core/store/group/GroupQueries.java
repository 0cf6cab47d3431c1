package dev.lanekeeper.core.store.group;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.blocked.RedriveSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.mapper.Nested;

/** Reads figures about the message groups of a consumer group. Takes no locks. Thread-safe. */
public record GroupQueries(Jdbi jdbi, String consumerGroup) {
  private static final String COUNTS =
      """
      select waiting, parked, paused, held, dead, recoverable, oldest, redriven,
             current_timestamp as now
        from (select count(case when state = 'waiting' then 1 end) as waiting,
                     count(case when state = 'parked' then 1 end) as parked,
                     count(case when state = 'paused' then 1 end) as paused
                from message_group
               where consumer_group = :consumer_group
                 and state in ('waiting', 'parked', 'paused')) blocked,
             (select count(case when status = 'held' then 1 end) as held,
                     count(case when status = 'dead' and why <> 'replaced' then 1 end) as dead,
                     count(case when status = 'held' and recoveries < :max_recoveries
                                then 1 end) as recoverable,
                     min(case when status = 'held' then held_at end) as oldest
                from held_message
               where consumer_group = :consumer_group) messages,
             (select coalesce(sum(messages), 0) as redriven
                from operator_action
               where consumer_group = :consumer_group and action = 'redrive') actions
      """;

  /** For a join without statistics, PostgreSQL may read all blocked groups for each message. */
  private static final String SLOWEST =
      """
      select held.*, current_timestamp as now,
             (select state from message_group known
               where known.consumer_group = held.consumer_group and known.topic = held.topic
                 and known.name = held.name) as state
        from (select consumer_group, topic, message_group as name, min(held_at) as since,
                     max(attempts) as attempts, count(*) as held_count
                from held_message
               where consumer_group = :consumer_group and status = 'held'
               group by consumer_group, topic, message_group
               order by since
               fetch first :limit rows only) held
       order by since
      """;

  private static final String OTHER_TOPICS =
      """
      select max(topic) from message_group where consumer_group = :consumer_group and topic < :topic
      union all
      select min(topic) from message_group where consumer_group = :consumer_group and topic > :topic
      """;

  private static final String HAS_TOPIC =
      """
      select exists (select 1 from message_group
                      where consumer_group = :consumer_group and topic = :topic)
      """;

  private static final String UNFINISHED_REDRIVES =
      """
      select known.consumer_group, known.topic, known.name
        from message_group known
       where known.consumer_group = :consumer_group and known.topic = :topic
         and known.state = 'parked' and known.reason = 'unfinished redrive'
         and exists (select 1
                       from request_item item
                       join operator_request request on request.id = item.request_id
                      where request.consumer_group = known.consumer_group
                        and request.created_at >= known.changed_at
                        and item.topic = known.topic and item.message_group = known.name
                        and item.parked_for = :parked_for)
       order by known.changed_at
      """;

  private record Counts(
      long waiting,
      long parked,
      long paused,
      long held,
      long dead,
      long recoverable,
      Optional<Instant> oldest,
      long redriven,
      Instant now) {}

  private record Blocked(
      @Nested GroupKey key,
      GroupState state,
      Instant since,
      Instant now,
      int attempts,
      long heldCount) {}

  public GroupCounts counts() {
    try (Handle handle = jdbi.open()) {
      return counts(handle, consumerGroup);
    }
  }

  public static GroupCounts counts(Handle handle, String consumerGroup) {
    Map<String, Integer> parameters = Map.of("max_recoveries", RedriveSchedule.MAX_RECOVERIES);
    Counts row = Rows.list(handle, consumerGroup, Counts.class, COUNTS, parameters).getFirst();
    Map<GroupState, Long> groups = new EnumMap<>(GroupState.class);
    groups.put(GroupState.WAITING, row.waiting);
    groups.put(GroupState.PARKED, row.parked);
    groups.put(GroupState.PAUSED, row.paused);
    groups.values().removeIf(count -> count == 0);
    Duration age = Duration.between(row.oldest.orElse(row.now), row.now);
    return new GroupCounts(groups, row.held, row.dead, row.recoverable, age, row.redriven);
  }

  /** Returns the groups whose messages have been held longest, the longest first. */
  public List<LongestBlockedGroup> longestBlocked(int limit) {
    return list(Blocked.class, SLOWEST, Map.of("limit", limit)).stream()
        .map(row ->
            new LongestBlockedGroup(
                row.key,
                row.state,
                Duration.between(row.since, row.now),
                row.attempts,
                row.heldCount))
        .toList();
  }

  /** Returns whether the consumer group has processed messages of a topic. */
  public boolean hasTopic(String topic) {
    return list(Boolean.class, HAS_TOPIC, Map.of("topic", topic)).getFirst();
  }

  /** Returns another topic from which the consumer group has processed messages. */
  public Optional<String> otherTopic(String topic) {
    return list(String.class, OTHER_TOPICS, Map.of("topic", topic)).stream()
        .filter(Objects::nonNull)
        .findFirst();
  }

  /**
   * Returns the groups whose redrive is unfinished, and whose parking reason before that redrive
   * was {@code parkedFor}.
   */
  public List<GroupKey> unfinishedRedrives(String topic, String parkedFor) {
    return list(
        GroupKey.class, UNFINISHED_REDRIVES, Map.of("topic", topic, "parked_for", parkedFor));
  }

  private <T> List<T> list(Class<T> type, String sql, Map<String, ?> parameters) {
    return Rows.list(jdbi, consumerGroup, type, sql, parameters);
  }
}
