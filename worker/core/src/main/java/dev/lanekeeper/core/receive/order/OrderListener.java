package dev.lanekeeper.core.receive.order;

import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import java.util.List;

/**
 * Observes shipments that the broker delivers without its ordering guarantee. Implementations are
 * thread-safe.
 */
public interface OrderListener {
  /**
   * Called when the broker has delivered a shipment without its ordering guarantee, so that later
   * messages of the same queue can overtake the shipment.
   */
  void deliveredUnordered(List<Entry> shipment);

  /** Called after each failed attempt to store an unordered shipment in the database. */
  void storeFailed(List<Entry> shipment, Throwable cause);

  /**
   * Called when the consumer group was paused because the order of a queue's messages cannot be
   * restored.
   */
  void orderLost(QueueKey queue, String reason);
}
