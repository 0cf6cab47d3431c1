package dev.lanekeeper.engine.internal.operate;

import dev.lanekeeper.engine.internal.store.GroupKey;
import dev.lanekeeper.engine.internal.store.GroupState;
import java.time.Duration;
import java.util.List;
import org.jdbi.v3.core.Jdbi;

/**
 * A blocked group and its waiting time. Immutable.
 *
 * @param waited the age of its oldest held message, by the database's clock
 * @param attempts the highest number of attempts among its held messages
 * @param held the number of its held messages
 */
public record LongestBlockedGroup(
    GroupKey key, GroupState state, Duration waited, int attempts, long held) {

  private static final String SLOWEST =
      """
      select known.topic,
             known.name,
             known.state,
             min(held.held_at) as since,
             max(held.attempts) as attempts,
             count(*) as number,
             current_timestamp as now
        from message_group known
        join held_message held
          on held.consumer_group = known.consumer_group
         and held.topic = known.topic
         and held.message_group = known.name
       where known.consumer_group = :consumer_group
         and known.state in ('waiting', 'parked', 'paused')
         and held.status = 'held'
       group by known.topic, known.name, known.state
       order by since
       fetch first :limit rows only
      """;

  /** Returns the groups whose messages have been held longest, the longest first. */
  public static List<LongestBlockedGroup> read(Jdbi jdbi, String consumerGroup, int limit) {
    return jdbi.withHandle(
        handle ->
            handle
                .createQuery(SLOWEST)
                .bind("consumer_group", consumerGroup)
                .bind("limit", limit)
                .map(
                    (row, context) ->
                        new LongestBlockedGroup(
                            new GroupKey(
                                consumerGroup, row.getString("topic"), row.getString("name")),
                            GroupState.ofLabel(row.getString("state")),
                            Duration.between(
                                row.getTimestamp("since").toInstant(),
                                row.getTimestamp("now").toInstant()),
                            row.getInt("attempts"),
                            row.getLong("number")))
                .list());
  }
}
