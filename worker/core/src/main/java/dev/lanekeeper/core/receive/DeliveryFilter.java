package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.DeliveryCalls;
import dev.lanekeeper.core.store.queue.QueueKey;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.client.apis.message.MessageView;

/** Decides which received messages go to the lanes. Implementations are thread-safe. */
public interface DeliveryFilter {
  /**
   * Returns the messages of a shipment that the receiver must process and acknowledge. The filter
   * has already stored and acknowledged the others. May wait for the database.
   */
  List<MessageView> admit(List<MessageView> shipment, DeliveryCalls calls)
      throws InterruptedException;

  /**
   * Returns the queues whose messages would overtake earlier ones, and must be neither processed
   * nor deferred yet. May wait for the database.
   */
  default Set<QueueKey> overtaking(List<MessageView> admitted) {
    return Set.of();
  }

  /** Called before a message that {@link #admit} returned is acknowledged. */
  default void acknowledging(MessageView message) {}
}
