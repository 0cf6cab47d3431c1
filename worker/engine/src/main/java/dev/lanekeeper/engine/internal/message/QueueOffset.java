package dev.lanekeeper.engine.internal.message;

import dev.lanekeeper.common.broker.ReceiptHandle;

/**
 * The position of a message in its topic. Immutable.
 *
 * @param queue the queue's unique name, {@code BROKER/QUEUE}
 * @param offset the position in that queue, from 0
 */
public record QueueOffset(String queue, long offset) {

  public static QueueOffset of(ReceiptHandle handle) {
    return of(handle.brokerName(), handle.queueId(), handle.queueOffset());
  }

  public static QueueOffset of(String broker, int queue, long offset) {
    return new QueueOffset(broker + "/" + queue, offset);
  }
}
