package dev.lanekeeper.worker.store;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.sql.Dialect;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.stream.Collectors;
import org.jdbi.v3.core.Handle;

/**
 * The numbers of applied messages and failed attempts per minute of the last hour. Minutes without
 * events are absent. Immutable.
 *
 * @param until the current minute
 */
public record RecentActivity(Instant until, Map<Instant, Long> applied, Map<Instant, Long> failed) {

  /**
   * Counts the applied messages per minute. The query covers only the last 59 minutes, so grouping
   * by the minute of the hour never merges two different minutes.
   */
  private static final String APPLIED =
      """
      select min(settled_at) as since, count(*) as number
        from inbox
       where consumer_group = :consumer_group
         and fate = 'applied'
         and settled_at > current_timestamp - interval '59' minute
       group by extract(minute from settled_at)
      """;

  private static final String FAILED =
      """
      select min(last_at) as since, sum(times) as number
        from group_history
       where consumer_group = :consumer_group
         and event in ('failed', 'parked')
         and first_at > current_timestamp - interval '59' minute
       group by extract(minute from last_at)
      """;

  public RecentActivity {
    applied = Map.copyOf(applied);
    failed = Map.copyOf(failed);
  }

  public static RecentActivity read(Handle handle, String consumerGroup) {
    Instant now = Dialect.of(handle).now(handle);
    return new RecentActivity(
        minute(now), count(handle, APPLIED, consumerGroup), count(handle, FAILED, consumerGroup));
  }

  private record Count(Instant since, long number) {}

  private static Map<Instant, Long> count(Handle handle, String query, String consumerGroup) {
    return Rows.list(handle, consumerGroup, Count.class, query, Map.of()).stream()
        .collect(Collectors.toMap(row -> minute(row.since), Count::number, Long::sum));
  }

  private static Instant minute(Instant time) {
    return time.truncatedTo(ChronoUnit.MINUTES);
  }
}
