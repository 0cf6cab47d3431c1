package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.jdbc.Rows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Records the periods in which at least one worker of a consumer group was receiving. A missing
 * message can arrive only then, so restarts, outages and missing brokers do not count toward {@code
 * --gap-timeout}, the longest wait for such a message. Times come from the database's clock.
 * Stateless and thread-safe.
 */
public final class ReceivingPeriods {

  /**
   * Extends the current period. A receiving worker does so every two seconds; after 15 seconds
   * without an extension, a new period begins.
   */
  private static final String EXTEND =
      """
      update receiving_period
         set ended_at = current_timestamp
       where consumer_group = :consumer_group
         and ended_at > current_timestamp - interval '15' second
      """;

  private static final String BEGIN =
      """
      insert into receiving_period (consumer_group, began_at, ended_at)
      values (:consumer_group, current_timestamp, current_timestamp)
      on conflict do nothing
      """;

  private static final String READ =
      """
      select began_at, ended_at, current_timestamp as now
        from receiving_period
       where consumer_group = :consumer_group
       order by began_at desc
      """;

  private static final String DELETE_EXPIRED =
      """
      delete from receiving_period
       where consumer_group = :consumer_group
         and ended_at < current_timestamp - interval '30' day
      """;

  /** A period of receiving. Periods can overlap if workers start at the same time. */
  record Period(Instant beganAt, Instant endedAt, Instant now) {}

  /**
   * Records that a worker is receiving now, unless one of the {@link KnownBrokers} of its consumer
   * group is missing.
   */
  public void confirm(Handle handle, String consumerGroup) {
    if (!new KnownBrokers().missing(handle, consumerGroup).isEmpty()) {
      return;
    }
    if (handle.createUpdate(EXTEND).bind("consumer_group", consumerGroup).execute() == 0) {
      handle.createUpdate(DELETE_EXPIRED).bind("consumer_group", consumerGroup).execute();
      handle.createUpdate(BEGIN).bind("consumer_group", consumerGroup).execute();
    }
  }

  /**
   * Returns the length of the shortest interval that ends now and contains the given amount of
   * receiving time; empty if less has been recorded.
   */
  public Optional<Duration> elapsedTimeCovering(
      Handle handle, String consumerGroup, Duration received) {
    Query query = handle.createQuery(READ).bind("consumer_group", consumerGroup);
    return elapsedTimeCovering(received, Rows.of(query, Period.class).list());
  }

  static Optional<Duration> elapsedTimeCovering(Duration received, List<Period> latestFirst) {
    Duration missing = received;
    Instant counted = Instant.MAX;
    for (Period period : latestFirst) {
      Instant end = period.endedAt().isBefore(counted) ? period.endedAt() : counted;
      Duration length = Duration.between(period.beganAt(), end);
      if (length.compareTo(missing) >= 0) {
        return Optional.of(Duration.between(end.minus(missing), period.now()));
      }
      missing = missing.minus(length);
      counted = period.beganAt();
    }
    return Optional.empty();
  }
}
