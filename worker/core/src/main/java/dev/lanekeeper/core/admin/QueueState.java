package dev.lanekeeper.core.admin;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A consumer group's progress in one queue. Immutable.
 *
 * @param broker the broker's name
 * @param queue the queue's id on this broker
 * @param endOffset the offset after the last message
 * @param consumerOffset the offset of the first unacknowledged message
 * @param oldest when the producer created that message; empty if there is none, or if the broker
 *     has not returned it
 * @param waited how long the first unacknowledged message that passes the filter has been stored;
 *     zero if there is none, and empty if that is unknown
 */
public record QueueState(
    String broker,
    int queue,
    long endOffset,
    long consumerOffset,
    Optional<Instant> oldest,
    Optional<Duration> waited) {

  public QueueState(
      String broker, int queue, long endOffset, long consumerOffset, Optional<Instant> oldest) {
    this(broker, queue, endOffset, consumerOffset, oldest, Optional.empty());
  }

  QueueState withTimes(Optional<Instant> bornAt, Optional<Duration> age) {
    return new QueueState(broker, queue, endOffset, consumerOffset, bornAt, age);
  }

  /** Returns the number of unacknowledged messages, including those that workers are processing. */
  public long backlog() {
    return Math.max(0, endOffset - consumerOffset);
  }

  /**
   * Returns a time before the broker stored, or will store, the message at the consumer's offset.
   * It is empty if that message exists, and the broker has not returned it.
   *
   * @param readAt a time before this state was read
   */
  public Optional<Instant> nextSentAt(Instant readAt) {
    return backlog() == 0 ? Optional.of(readAt) : oldest;
  }

  /** Returns the queue's unique name, {@code BROKER/QUEUE}. */
  public String name() {
    return broker + "/" + queue;
  }
}
