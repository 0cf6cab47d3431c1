package dev.lanekeeper.engine.internal.store.consumer;

import dev.lanekeeper.common.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Query;

/**
 * Finds workers that disappeared without a clean stop. A message may have caused such a crash, and
 * will be redelivered to another worker. Stateless and thread-safe.
 */
public final class WorkerCrashes {

  /**
   * Counts the message groups of a consumer group that has no row in {@code worker}. Workers from
   * before migration V10 did not register, so only their message groups distinguish such a consumer
   * group from a new one.
   */
  private static final String HAS_UNKNOWN_PAST =
      """
      select count(*)
        from message_group
       where consumer_group = :consumer_group
         and not exists (select 1 from worker where consumer_group = :consumer_group)
      """;

  private static final String SELECT_OWN_TIMES =
      """
      select started_at, heartbeat_at as now from worker
       where consumer_group = :consumer_group
         and id = :id
      """;

  /**
   * Counts suspected crashes. Another worker is suspected if it is registered as running, but has
   * sent no heartbeat recently or none since the calling worker started.
   */
  private static final String COUNT_SUSPECTED =
      """
      select count(*)
        from worker
       where consumer_group = :consumer_group
         and id <> :id
         and state in ('receiving', 'paused')
         and (heartbeat_at <= :started_at or heartbeat_at < :silent_since or gone_at >= heartbeat_at)
      """;

  private static final String MARK_LOST =
      """
      update worker
         set state = 'lost'
       where consumer_group = :consumer_group
         and id <> :id
         and state in ('receiving', 'paused')
         and heartbeat_at < :silent_since
      """;

  private static final String DECLARE_GONE =
      """
      update worker
         set gone_at = current_timestamp
       where consumer_group = :consumer_group and id = :id
      """;

  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(10);

  private record WorkerTimes(Instant startedAt, Instant now) {}

  /**
   * Returns whether the consumer group was used only by old workers that did not register, whose
   * crashes cannot be detected. Call this before registering a worker.
   */
  public boolean hadUnregisteredWorkers(Handle handle, String consumerGroup) {
    return handle
            .createQuery(HAS_UNKNOWN_PAST)
            .bind("consumer_group", consumerGroup)
            .mapTo(Long.class)
            .one()
        > 0;
  }

  /**
   * Returns whether a worker may have crashed recently. A crash is ignored once it is older than
   * {@code window} and the calling worker has run for that long, because the crashed worker's
   * messages have been redelivered by then.
   *
   * @param id the ID of the calling worker, which has just written a heartbeat
   * @param window the maximum time until a crashed worker's messages are redelivered
   */
  public boolean isCrashSuspected(
      Handle handle,
      String consumerGroup,
      String id,
      Duration window,
      boolean hadUnregisteredWorkers) {
    Query times =
        handle.createQuery(SELECT_OWN_TIMES).bind("consumer_group", consumerGroup).bind("id", id);
    WorkerTimes own = Rows.of(times, WorkerTimes.class).one();
    boolean startedRecently = own.startedAt().isAfter(own.now().minus(window));
    long suspected = countSuspected(handle, consumerGroup, id, own);
    if (suspected > 0 && !startedRecently) {
      suspected -=
          handle
              .createUpdate(MARK_LOST)
              .bind("consumer_group", consumerGroup)
              .bind("id", id)
              .bind("silent_since", Timestamp.from(own.now().minus(window)))
              .execute();
    }
    return suspected > 0 || (startedRecently && hadUnregisteredWorkers);
  }

  /** Records that a worker has crashed, so that others need not wait for its next heartbeat. */
  public void declareGone(Handle handle, String consumerGroup, String id) {
    handle
        .createUpdate(DECLARE_GONE)
        .bind("consumer_group", consumerGroup)
        .bind("id", id)
        .execute();
  }

  private static long countSuspected(
      Handle handle, String consumerGroup, String id, WorkerTimes own) {
    return handle
        .createQuery(COUNT_SUSPECTED)
        .bind("consumer_group", consumerGroup)
        .bind("id", id)
        .bind("started_at", Timestamp.from(own.startedAt()))
        .bind("silent_since", Timestamp.from(own.now().minus(HEARTBEAT_TIMEOUT)))
        .mapTo(Long.class)
        .one();
  }
}
