package dev.lanekeeper.core.store.queue;

import dev.lanekeeper.common.jdbc.Rows;
import dev.lanekeeper.core.store.Claims;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.mapper.Nested;
import org.jdbi.v3.core.statement.Query;
import org.jdbi.v3.core.statement.Update;

/**
 * Tracks how far a consumer group has processed each queue of a topic, in {@code queue_position}. A
 * message that the broker delivered out of order is stored in the database, and is processed when
 * the next expected offset of its queue reaches the message's own offset. Thread-safe.
 */
public record QueuePositions(String consumerGroup, String topic) {
  /**
   * Selects the state of each queue, including whether it had an unordered delivery in the last 30
   * seconds. That period must outlast the 20 s for which a RocketMQ proxy caches a consumer group's
   * settings, including whether it is ordered.
   */
  private static final String READ =
      """
      select p.broker, p.queue as id, p.next_offset,
             p.unordered_at > current_timestamp - interval '30' second as recently_unordered,
             count(m.queue_offset) as stored_count,
             min(m.queue_offset) as first_stored
        from queue_position p
        left join unordered_message m
          on m.consumer_group = p.consumer_group and m.topic = p.topic
         and m.broker = p.broker and m.queue = p.queue
       where p.consumer_group = :consumer_group and p.topic = :topic
       group by p.broker, p.queue, p.next_offset, p.unordered_at
      """;

  private static final String SELECT_UNORDERED =
      """
      select broker, queue
        from queue_position
       where consumer_group = :consumer_group and topic = :topic and unordered_at is not null
      """;

  private static final String INSERT =
      """
      insert into queue_position (consumer_group, topic, broker, queue, next_offset)
      values (:consumer_group, :topic, :broker, :queue, 0)
      on conflict do nothing
      """;

  private static final String ADVANCE =
      "update queue_position set next_offset = greatest(next_offset, :next_offset)\n"
          + QueueKey.WHERE;

  private static final String RESTART =
      """
      update queue_position set next_offset = 0
       where consumer_group = :consumer_group and topic = :topic and broker = :broker
      """;

  private static final String MARK_UNORDERED =
      "update queue_position set unordered_at = current_timestamp\n" + QueueKey.WHERE;

  /**
   * The recorded state of one queue.
   *
   * @param nextOffset the first offset that is not known to be processed
   * @param storedCount how many unordered deliveries wait in the database
   * @param firstStored the lowest of their offsets
   */
  public record Position(
      @Nested QueueKey queue,
      long nextOffset,
      boolean recentlyUnordered,
      int storedCount,
      OptionalLong firstStored) {}

  /** Returns all queues that have a row. */
  public List<Position> read(Handle handle) {
    Query query = handle.createQuery(READ).bind("consumer_group", consumerGroup);
    return Rows.of(query.bind("topic", topic), Position.class).list();
  }

  /** Returns the names of the queues that have ever had an unordered delivery. */
  public Set<String> everUnordered(Handle handle) {
    return handle
        .createQuery(SELECT_UNORDERED)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .map((row, _) -> new QueueKey(row.getString("broker"), row.getInt("queue")).toString())
        .set();
  }

  /** Records that all lower offsets are processed. A position never decreases. */
  public void advance(Handle handle, QueueKey queue, long nextOffset) {
    update(handle, INSERT, queue).execute();
    update(handle, ADVANCE, queue).bind("next_offset", nextOffset).execute();
  }

  /** Resets the positions of a broker on which the topic was created again. */
  public void restart(Handle handle, String broker) {
    handle
        .createUpdate(RESTART)
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .bind("broker", broker)
        .execute();
  }

  /** Records that the queue has just had an unordered delivery. */
  public void markUnordered(Handle handle, QueueKey queue) {
    update(handle, INSERT, queue).execute();
    update(handle, MARK_UNORDERED, queue).execute();
  }

  /**
   * Takes or renews the claim that lets one worker process the stored messages of a queue. The
   * claim only avoids duplicate work: two workers would submit the same messages in the same order.
   *
   * @return false if another worker has the claim
   */
  public boolean claim(Handle handle, QueueKey queue, String workerId) {
    return new Claims(consumerGroup, workerId)
        .take(handle, Claims.Kind.UNORDERED_QUEUE, List.of(topic, queue.broker(), queue.id()));
  }

  private Update update(Handle handle, String sql, QueueKey queue) {
    return queue.bind(handle.createUpdate(sql), consumerGroup, topic);
  }
}
