package dev.lanekeeper.core.store.queue;

import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.store.Columns;
import dev.lanekeeper.core.store.held.HeldRow;
import java.sql.Timestamp;
import java.util.List;
import java.util.Locale;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.statement.Update;

/**
 * Stores the messages that the broker delivered without ordering, until they can be applied in
 * offset order. Covers the rows of {@code unordered_message} for one consumer group and topic.
 * Thread-safe.
 */
public record UnorderedMessages(String consumerGroup, String topic) {
  private static final String ONE_ROW =
      QueueKey.WHERE + "   and queue_offset = :queue_offset and message_id = :message_id\n";

  private static final String INSERT =
      """
      insert into unordered_message
        (consumer_group, topic, broker, queue, queue_offset, message_id, status,
         message_group, tag, message_keys, properties, body, delivery_attempt, born_at)
      values
        (:consumer_group, :topic, :broker, :queue, :queue_offset, :message_id, 'waiting',
         :message_group, :tag, :message_keys, :properties, :body, :delivery_attempt, :born_at)
      on conflict do nothing
      """;

  private static final String FIRST =
      "select * from unordered_message\n"
          + QueueKey.WHERE
          + " order by queue_offset, born_at fetch first 32 rows only";

  private static final String COUNT_DELIVERY =
      "update unordered_message set delivery_attempt = delivery_attempt + 1\n" + ONE_ROW;

  private static final String DELETE = "delete from unordered_message\n" + ONE_ROW;

  private static final String MARK_REPORTED =
      """
      update unordered_message
         set status = 'reported'
       where consumer_group = :consumer_group and topic = :topic and status = 'waiting'
      """;

  /** The values of the column {@code status}. */
  public enum Status {
    /** The message waits for its predecessors. */
    WAITING,
    /** The message still waits, and has caused the consumer group to be paused. */
    REPORTED,
    /** An operator allows the message to be applied without its predecessors. */
    RELEASED
  }

  /** A message with its place in its queue. */
  public record Entry(QueueKey queue, long offset, RawMessage message, Status status) {
    public static Entry of(ReceiptHandle handle, RawMessage message) {
      return new Entry(QueueKey.of(handle), handle.queueOffset(), message, Status.WAITING);
    }
  }

  /** Stores a message unless it is stored already. */
  public void add(Handle handle, Entry entry) {
    RawMessage message = entry.message();
    update(handle, INSERT, entry)
        .bind("message_group", message.messageGroup())
        .bind("tag", message.tag())
        .bind("message_keys", message.keys())
        .bind("properties", Columns.properties(message))
        .bind("body", message.body())
        .bind("delivery_attempt", message.deliveryAttempt())
        .bind("born_at", Timestamp.from(message.bornAt()))
        .execute();
  }

  /**
   * Returns the messages with the lowest offsets, at most 32, like one receive call to the broker.
   */
  public List<Entry> first(Handle handle, QueueKey queue) {
    return queue
        .bind(handle.createQuery(FIRST), consumerGroup, topic)
        .map((row, _) ->
            new Entry(
                queue,
                row.getLong("queue_offset"),
                HeldRow.raw(row).fromQueue(queue.toString()),
                Status.valueOf(row.getString("status").toUpperCase(Locale.ROOT))))
        .list();
  }

  /**
   * Increments the message's delivery count, as the broker would, so that a message that repeatedly
   * crashes workers is detected.
   */
  public void countDelivery(Handle handle, Entry entry) {
    update(handle, COUNT_DELIVERY, entry).execute();
  }

  public void remove(Handle handle, Entry entry) {
    update(handle, DELETE, entry).execute();
  }

  /**
   * Changes all waiting messages to {@link Status#REPORTED}, and returns whether there were any.
   */
  public boolean markReported(Handle handle) {
    return handle
            .createUpdate(MARK_REPORTED)
            .bind("consumer_group", consumerGroup)
            .bind("topic", topic)
            .execute()
        > 0;
  }

  private Update update(Handle handle, String sql, Entry entry) {
    return entry
        .queue()
        .bind(handle.createUpdate(sql), consumerGroup, topic)
        .bind("queue_offset", entry.offset())
        .bind("message_id", entry.message().messageId());
  }
}
