package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.store.GroupState;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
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
 */
public record GroupCounts(
    Map<GroupState, Long> groups, long held, long dead, Duration oldestHeld, long redriven) {

  public static final GroupCounts EMPTY = new GroupCounts(Map.of(), 0, 0, Duration.ZERO, 0);

  private static final String SELECT =
      """
      select waiting, parked, paused, held, dead, oldest, redriven, current_timestamp as now
        from (select count(case when state = 'waiting' then 1 end) as waiting,
                     count(case when state = 'parked' then 1 end) as parked,
                     count(case when state = 'paused' then 1 end) as paused
                from message_group
               where consumer_group = :consumer_group
                 and state in ('waiting', 'parked', 'paused')) blocked,
             (select count(case when status = 'held' then 1 end) as held,
                     count(case when status = 'dead' and why <> 'replaced' then 1 end) as dead,
                     min(case when status = 'held' then held_at end) as oldest
                from held_message
               where consumer_group = :consumer_group) messages,
             (select coalesce(sum(messages), 0) as redriven
                from operator_action
               where consumer_group = :consumer_group and action = 'redrive') actions
      """;

  public GroupCounts {
    groups = Map.copyOf(groups);
  }

  public static GroupCounts read(Jdbi jdbi, String consumerGroup) {
    return jdbi.withHandle(
        handle ->
            handle
                .createQuery(SELECT)
                .bind("consumer_group", consumerGroup)
                .map((row, context) -> read(row))
                .one());
  }

  private static GroupCounts read(ResultSet row) throws SQLException {
    Map<GroupState, Long> groups = new EnumMap<>(GroupState.class);
    for (GroupState state : List.of(GroupState.WAITING, GroupState.PARKED, GroupState.PAUSED)) {
      groups.put(state, row.getLong(state.label()));
    }
    groups.values().removeIf(count -> count == 0);
    Timestamp oldest = row.getTimestamp("oldest");
    Duration age =
        oldest == null
            ? Duration.ZERO
            : Duration.between(oldest.toInstant(), row.getTimestamp("now").toInstant());
    return new GroupCounts(
        groups, row.getLong("held"), row.getLong("dead"), age, row.getLong("redriven"));
  }
}
