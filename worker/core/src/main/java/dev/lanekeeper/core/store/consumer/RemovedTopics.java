package dev.lanekeeper.core.store.consumer;

import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * The topics that operators have removed. Such a topic keeps its stored name and its inbox, but is
 * not listed. Immutable.
 */
public record RemovedTopics(String consumerGroup) {
  /** A worker that was cut off during the removal registers again, and leaves the row in place. */
  private static final String LIST =
      """
      select topic
        from removed_topic removed
       where consumer_group = :consumer_group
         and not exists (select 1 from worker
                          where consumer_group = removed.consumer_group and topic = removed.topic)
      """;

  private static final String INSERT =
      """
      insert into removed_topic (consumer_group, topic)
      values (:consumer_group, :topic)
      on conflict do nothing
      """;
  private static final String DELETE_WORKERS =
      "delete from worker where consumer_group = :consumer_group and topic = :topic";
  private static final String DELETE =
      "delete from removed_topic where consumer_group = :consumer_group and topic = :topic";

  private static final String COUNT_WAITING =
      """
      select (select count(*) from held_message
               where consumer_group = :consumer_group and topic = :topic
                 and status <> 'discarded' and why <> 'replaced')
           + (select count(*) from deferred_message
               where consumer_group = :consumer_group and topic = :topic)
           + (select count(*) from unordered_message
               where consumer_group = :consumer_group and topic = :topic)
      """;

  /** Counts the unfinished messages and dead letters, which prevent a topic's removal. */
  public long countWaiting(Handle handle, String topic) {
    return handle
        .createQuery(COUNT_WAITING)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .mapTo(Long.class)
        .one();
  }

  public List<String> list(Handle handle) {
    return handle
        .createQuery(LIST)
        .bind("consumer_group", consumerGroup)
        .mapTo(String.class)
        .list();
  }

  /** Marks a topic as removed, and deletes the rows of its workers. */
  public void add(Handle handle, String topic) {
    execute(handle, DELETE_WORKERS, topic);
    execute(handle, INSERT, topic);
  }

  /** Lists a topic again, if it was removed. */
  public void restore(Handle handle, String topic) {
    execute(handle, DELETE, topic);
  }

  private void execute(Handle handle, String sql, String topic) {
    handle.createUpdate(sql).bind("consumer_group", consumerGroup).bind("topic", topic).execute();
  }
}
