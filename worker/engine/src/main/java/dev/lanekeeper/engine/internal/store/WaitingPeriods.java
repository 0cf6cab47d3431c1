package dev.lanekeeper.engine.internal.store;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Partitions parked, waiting or paused groups into periods by the time at which they entered that
 * state. A search by error text reads one period at a time, because no index covers the error text,
 * and reading all groups at once can take seconds. Stateless and thread-safe.
 */
public final class WaitingPeriods {
  private static final String END =
      """
      select max(changed_at)
        from (select changed_at
                from message_group
               where consumer_group = :consumer_group
                 and state in ('waiting', 'parked', 'paused')
                 and changed_at > :after
               order by changed_at
               fetch first :max_rows rows only) part
      having count(*) = :max_rows
      """;

  /**
   * A time range. Immutable.
   *
   * @param after the exclusive start
   * @param until the inclusive end; empty for the last period
   */
  public record Period(Instant after, Optional<Instant> until) {
    /** Returns whether other periods precede or follow this one. */
    public boolean isPartial() {
      return after.isAfter(Instant.EPOCH) || until.isPresent();
    }
  }

  /**
   * Returns the next period that contains the given number of blocked groups.
   *
   * @param after the end of the previous period
   */
  public Period next(Handle handle, String consumerGroup, Instant after, int limit) {
    return new Period(
        after,
        handle
            .createQuery(END)
            .bind("consumer_group", consumerGroup)
            .bind("after", Timestamp.from(after))
            .bind("max_rows", limit)
            .map((row, _) -> row.getTimestamp(1).toInstant())
            .findOne());
  }
}
