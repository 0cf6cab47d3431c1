package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.common.jdbc.Rows;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * Finds workers that disappeared without a clean stop. A message may have caused such a crash, and
 * will be redelivered to another worker. Stateless and thread-safe.
 */
public final class WorkerCrashes {

  private static final String SELECT_UNSTOPPED =
      """
      select id, host, process_id, state = 'receiving' as receives, started_at, heartbeat_at, gone_at,
             state = 'paused' and running = 0 as was_idle,
             coalesce(beats_each_second, false) as beats_each_second, current_timestamp as read_at
        from worker
       where consumer_group = :consumer_group and state in ('receiving', 'paused')
      """;

  private static final String DECLARE_GONE =
      """
      update worker
         set gone_at = current_timestamp
       where consumer_group = :consumer_group and id = :id
      """;

  private static final String MARK_LOST =
      """
      update worker
         set state = 'lost'
       where consumer_group = :consumer_group and id = :id
      """;

  private static final String STILL_SILENT = "   and heartbeat_at <= :heartbeat_at";

  /**
   * A worker that has not stopped. All times are by the database's clock. Immutable.
   *
   * @param wasIdle whether it was paused and had no message at its last heartbeat
   */
  public record Peer(
      String id,
      String host,
      long processId,
      boolean receives,
      boolean wasIdle,
      boolean beatsEachSecond,
      Instant startedAt,
      Instant heartbeatAt,
      Optional<Instant> goneAt,
      Instant readAt) {
    /** Returns whether the worker was declared gone, and has written no heartbeat since. */
    public boolean isGone() {
      return goneAt.filter(at -> !at.isBefore(heartbeatAt)).isPresent();
    }

    public boolean isSilentFor(Duration time) {
      return heartbeatAt.plus(time).isBefore(readAt);
    }
  }

  /** Returns the workers that have neither stopped cleanly nor been lost for long. */
  public List<Peer> unstopped(Handle handle, String consumerGroup) {
    return Rows.of(
            handle.createQuery(SELECT_UNSTOPPED).bind("consumer_group", consumerGroup), Peer.class)
        .list();
  }

  /**
   * Records that the calling worker has failed, so that others need not wait for its next
   * heartbeat.
   */
  public void declareFailed(Handle handle, String consumerGroup, String id) {
    handle
        .createUpdate(DECLARE_GONE)
        .bind("consumer_group", consumerGroup)
        .bind("id", id)
        .execute();
  }

  /** Declares another worker gone. Returns false if it has written a heartbeat meanwhile. */
  public boolean declareGone(Handle handle, String consumerGroup, Peer peer) {
    return ifStillSilent(handle, DECLARE_GONE, consumerGroup, peer);
  }

  /** Records that the messages of a crashed worker have long been taken over. */
  public void markLost(Handle handle, String consumerGroup, Peer peer) {
    ifStillSilent(handle, MARK_LOST, consumerGroup, peer);
  }

  private static boolean ifStillSilent(
      Handle handle, String update, String consumerGroup, Peer peer) {
    return handle
            .createUpdate(update + STILL_SILENT)
            .bind("consumer_group", consumerGroup)
            .bind("id", peer.id())
            .bind("heartbeat_at", Timestamp.from(peer.heartbeatAt()))
            .execute()
        == 1;
  }
}
