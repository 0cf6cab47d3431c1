package dev.lanekeeper.core.store.queue;

import dev.lanekeeper.common.broker.ReceiptHandle;
import org.jdbi.v3.core.statement.SqlStatement;

/** A queue of a topic, or the retry topic of one broker. Immutable. */
public record QueueKey(String broker, int id) {
  private static final int RETRY_TOPIC = -1;

  /** The SQL where clause that matches one queue of a consumer group and topic. */
  static final String WHERE =
      """
       where consumer_group = :consumer_group and topic = :topic
         and broker = :broker and queue = :queue
      """;

  public static QueueKey of(ReceiptHandle handle) {
    return new QueueKey(
        handle.brokerName(), handle.fromRetryTopic() ? RETRY_TOPIC : handle.queueId());
  }

  /** Returns whether this is a retry topic, whose offsets are unrelated to the order of sending. */
  public boolean isRetryTopic() {
    return id == RETRY_TOPIC;
  }

  <S extends SqlStatement<S>> S bind(S statement, String consumerGroup, String topic) {
    return statement
        .bind("consumer_group", consumerGroup)
        .bind("topic", topic)
        .bind("broker", broker)
        .bind("queue", id);
  }

  @Override
  public String toString() {
    return broker + "/" + (isRetryTopic() ? "retry" : id);
  }
}
