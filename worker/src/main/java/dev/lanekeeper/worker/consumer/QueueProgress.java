package dev.lanekeeper.worker.consumer;

import dev.lanekeeper.worker.backlog.QueueState;
import java.util.List;
import org.jdbi.v3.core.Handle;

/**
 * Stores a consumer group's offset in each queue. An offset is read from the broker before it is
 * written here, so all messages before it are settled in the same database. Stateless and
 * thread-safe.
 */
public final class QueueProgress {
  private static final String UPDATE =
      """
      update queue_progress
         set next_offset = :next_offset,
             read_at = current_timestamp
       where consumer_group = :consumer_group
         and topic = :topic
         and broker = :broker
         and queue = :queue
      """;

  private static final String INSERT =
      """
      insert into queue_progress
        (consumer_group, topic, broker, queue, next_offset, read_at)
      values
        (:consumer_group, :topic, :broker, :queue, :next_offset, current_timestamp)
      """;

  private static final String READ =
      """
      select broker, queue, next_offset
        from queue_progress
       where consumer_group = :consumer_group
         and topic = :topic
      """;

  /** The first message of a queue that was not acknowledged. Immutable. */
  public record Position(String broker, int queue, long next) {}

  /** Records the acknowledged offset of each queue. */
  public void record(Handle handle, String consumerGroup, String topic, List<QueueState> queues) {
    for (QueueState queue : queues) {
      if (write(handle, UPDATE, consumerGroup, topic, queue) == 0) {
        write(handle, INSERT, consumerGroup, topic, queue);
      }
    }
  }

  private static int write(
      Handle handle, String sql, String consumerGroup, String topic, QueueState queue) {
    return handle
        .createUpdate(sql)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .bind("broker", queue.broker())
        .bind("queue", queue.queue())
        .bind("next_offset", queue.acknowledged())
        .execute();
  }

  /** Returns the last recorded offset of each queue. */
  public List<Position> read(Handle handle, String consumerGroup, String topic) {
    return handle
        .createQuery(READ)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .map(
            (row, context) ->
                new Position(
                    row.getString("broker"), row.getInt("queue"), row.getLong("next_offset")))
        .list();
  }
}
