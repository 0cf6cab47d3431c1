package dev.lanekeeper.engine.internal.store.retention;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Lets one process at a time delete the expired rows of a consumer group. While a process deletes a
 * batch, it locks a row in {@code purge_turn}, which makes other processes skip the purge. Between
 * batches, the holder's name in that row reserves the lock for one minute by the database's clock.
 * The lock only avoids wasted work: concurrent purges would be correct. Thread-safe.
 */
final class PurgeLock {
  private static final Duration RESERVATION_TIMEOUT = Duration.ofMinutes(1);

  private static final String LOCK =
      """
      select holder, taken_at, current_timestamp as now
        from purge_turn
       where consumer_group = :consumer_group
         for update skip locked
      """;

  private static final String EXISTS =
      """
      select 1
        from purge_turn
       where consumer_group = :consumer_group
      """;

  private static final String CREATE =
      """
      insert into purge_turn
        (consumer_group, holder, taken_at)
      values
        (:consumer_group, :holder, current_timestamp)
      on conflict do nothing
      """;

  private static final String TAKE =
      """
      update purge_turn
         set holder = :holder,
             taken_at = current_timestamp
       where consumer_group = :consumer_group
      """;

  private final String consumerGroup;
  private final String holder;

  /** Creates a lock for the process that {@code holder} uniquely identifies. */
  PurgeLock(String consumerGroup, String holder) {
    this.consumerGroup = consumerGroup;
    this.holder = holder;
  }

  private record Row(String holder, Instant takenAt, Instant now) {}

  /**
   * Acquires the lock until the transaction ends.
   *
   * @return the database's current time, or empty if another process holds the lock
   */
  Optional<Instant> tryAcquire(Handle handle) {
    Optional<Row> row = lock(handle).filter(this::isAvailable);
    if (row.isPresent()) {
      write(handle, TAKE);
    }
    return row.map(Row::now);
  }

  /** Creates the lock row if it does not exist. */
  void prepare(Handle handle) {
    boolean exists =
        handle
            .createQuery(EXISTS)
            .bind("consumer_group", consumerGroup)
            .mapTo(Integer.class)
            .findOne()
            .isPresent();
    if (!exists) {
      write(handle, CREATE);
    }
  }

  private Optional<Row> lock(Handle handle) {
    return handle
        .createQuery(LOCK)
        .bind("consumer_group", consumerGroup)
        .map(
            (row, context) ->
                new Row(
                    row.getString("holder"),
                    row.getTimestamp("taken_at").toInstant(),
                    row.getTimestamp("now").toInstant()))
        .findOne();
  }

  private boolean isAvailable(Row row) {
    return row.holder().equals(holder)
        || row.takenAt().isBefore(row.now().minus(RESERVATION_TIMEOUT));
  }

  private void write(Handle handle, String sql) {
    handle.createUpdate(sql).bind("consumer_group", consumerGroup).bind("holder", holder).execute();
  }
}
