package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.store.Dialect;
import dev.lanekeeper.engine.internal.store.GroupState;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import org.jdbi.v3.core.Jdbi;

/**
 * The numbers of blocked groups and stored messages, for gauges. Groups that are not blocked,
 * including ended groups, are not counted, because there can be millions. Immutable.
 *
 * @param groups the numbers of waiting, parked and paused groups
 * @param held the number of held messages
 * @param dead the number of dead letters
 * @param oldestHeld the age of the oldest held message, by the database's clock
 * @param redriven the number of redriven messages
 * @param inboxBytes the size of the inbox; 0 if the database does not report it
 */
public record GroupCounts(
    Map<GroupState, Long> groups,
    long held,
    long dead,
    Duration oldestHeld,
    long redriven,
    long inboxBytes) {

  private static final String BY_STATE =
      """
      select state, count(*) as number
        from message_group
       where consumer_group = :consumer_group and state in ('waiting', 'parked', 'paused')
       group by state
      """;

  private static final String HELD =
      """
      select count(case when status = 'held' then 1 end) as held,
             count(case when status = 'dead' and why <> 'replaced' then 1 end) as dead,
             min(case when status = 'held' then held_at end) as oldest,
             current_timestamp as now
        from held_message
       where consumer_group = :consumer_group
      """;

  private static final String REDRIVEN =
      """
      select coalesce(sum(messages), 0)
        from operator_action
       where consumer_group = :consumer_group and action = 'redrive'
      """;

  public GroupCounts {
    groups = Map.copyOf(groups);
  }

  /** Returns counts that are all zero. */
  public static GroupCounts empty() {
    return new GroupCounts(Map.of(), 0, 0, Duration.ZERO, 0, 0);
  }

  public static GroupCounts read(Jdbi jdbi, String consumerGroup) {
    return jdbi.withHandle(
        handle -> {
          Map<GroupState, Long> groups = new EnumMap<>(GroupState.class);
          handle
              .createQuery(BY_STATE)
              .bind("consumer_group", consumerGroup)
              .map(
                  (row, context) ->
                      Map.entry(GroupState.ofLabel(row.getString("state")), row.getLong("number")))
              .forEach(entry -> groups.put(entry.getKey(), entry.getValue()));
          long redriven =
              handle
                  .createQuery(REDRIVEN)
                  .bind("consumer_group", consumerGroup)
                  .mapTo(Long.class)
                  .one();
          long inboxBytes = Dialect.of(handle).inboxBytes(handle).orElse(0);
          return handle
              .createQuery(HELD)
              .bind("consumer_group", consumerGroup)
              .map(
                  (row, context) -> {
                    var oldest = row.getTimestamp("oldest");
                    Duration age =
                        oldest == null
                            ? Duration.ZERO
                            : Duration.between(
                                oldest.toInstant(), row.getTimestamp("now").toInstant());
                    return new GroupCounts(
                        groups,
                        row.getLong("held"),
                        row.getLong("dead"),
                        age,
                        redriven,
                        inboxBytes);
                  })
              .one();
        });
  }
}
