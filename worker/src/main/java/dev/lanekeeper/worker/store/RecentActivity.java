package dev.lanekeeper.worker.store;

import dev.lanekeeper.engine.internal.store.Dialect;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.TreeMap;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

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

  public static RecentActivity read(Jdbi jdbi, String consumerGroup) {
    return jdbi.withHandle(
        handle ->
            new RecentActivity(
                minute(Dialect.of(handle).now(handle)),
                count(handle, APPLIED, consumerGroup),
                count(handle, FAILED, consumerGroup)));
  }

  private static Map<Instant, Long> count(Handle handle, String query, String consumerGroup) {
    Map<Instant, Long> counts = new TreeMap<>();
    handle
        .createQuery(query)
        .bind("consumer_group", consumerGroup)
        .map((row, context) -> entry(row))
        .forEach(entry -> counts.merge(entry.getKey(), entry.getValue(), Long::sum));
    return counts;
  }

  private static Map.Entry<Instant, Long> entry(ResultSet row) throws SQLException {
    return Map.entry(minute(row.getTimestamp("since").toInstant()), row.getLong("number"));
  }

  private static Instant minute(Instant time) {
    return time.truncatedTo(ChronoUnit.MINUTES);
  }
}
