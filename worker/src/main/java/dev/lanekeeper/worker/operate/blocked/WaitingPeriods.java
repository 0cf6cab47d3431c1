package dev.lanekeeper.worker.operate.blocked;

import java.sql.Timestamp;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Divides the groups that do not move by the time since when. No index finds a part of an error, so
 * a search through all of them at once takes seconds on a large database. Stateless, thread-safe.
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
               fetch first :most rows only) part
      having count(*) = :most
      """;

  /**
   * A part of the time. Immutable.
   *
   * @param after not a part of it
   * @param until its last moment; empty if it has not ended
   */
  public record Period(Instant after, Optional<Instant> until) {
    /** Returns whether other periods precede or follow this one. */
    public boolean isPartial() {
      return after.isAfter(Instant.EPOCH) || until.isPresent();
    }
  }

  /**
   * The period in which so many groups have stopped.
   *
   * @param after the end of the one before
   */
  public Period next(Handle handle, String consumerGroup, Instant after, int most) {
    return new Period(
        after,
        handle
            .createQuery(END)
            .bind("consumer_group", consumerGroup)
            .bind("after", Timestamp.from(after))
            .bind("most", most)
            .map((row, context) -> row.getTimestamp(1).toInstant())
            .findOne());
  }
}
