package dev.lanekeeper.core.store.consumer;

import org.jdbi.v3.core.Handle;

/**
 * Finds workers of versions that do not support deferred messages, and would apply later messages
 * before them. Such workers are recognized by the empty {@code health} column of their row.
 * Stateless and thread-safe.
 */
public final class OlderWorkers {

  /**
   * Counts the older workers that may still be running. A worker whose heartbeats have stopped may
   * only be frozen or disconnected, so it is included for an hour after its last heartbeat.
   */
  private static final String COUNT =
      """
      select count(*)
        from worker
       where consumer_group = :consumer_group and health is null and state <> 'stopped'
         and heartbeat_at > current_timestamp - interval '1' hour
      """;

  public boolean mayBeRunning(Handle handle, String consumerGroup) {
    return handle.createQuery(COUNT).bind("consumer_group", consumerGroup).mapTo(Long.class).one()
        > 0;
  }
}
