package dev.lanekeeper.core.message;

import dev.lanekeeper.common.broker.ReceiptHandle;

/**
 * The position of a message in its topic. Immutable.
 *
 * @param queue the queue's unique name, {@code BROKER/QUEUE}
 * @param offset the position in that queue, from 0
 */
public record QueueOffset(String queue, long offset) {

  /** 2<sup>64</sup> divided by the golden ratio, the multiplier of Fibonacci hashing. */
  private static final long SCATTER = 0x9E3779B97F4A7C15L;

  public static QueueOffset of(ReceiptHandle handle) {
    return of(handle.brokerName(), handle.queueId(), handle.queueOffset());
  }

  public static QueueOffset of(String broker, int queue, long offset) {
    return new QueueOffset(broker + "/" + queue, offset);
  }

  /**
   * Scatters neighbouring offsets and queues. With a record's default they collide, and building a
   * large set takes quadratic time.
   */
  @Override
  public int hashCode() {
    return Long.hashCode((((long) queue.hashCode() << Integer.SIZE) + offset) * SCATTER);
  }
}
