package dev.lanekeeper.engine.internal.receive;

import dev.lanekeeper.common.broker.DeliveryCalls;
import java.util.List;
import org.apache.rocketmq.client.apis.message.MessageView;

/** Decides which received messages go to the lanes. Implementations are thread-safe. */
public interface DeliveryFilter {
  /**
   * Returns the messages of a batch that the receiver must process and acknowledge. The filter has
   * already acknowledged the others or returned them to the broker. May wait for the database.
   */
  List<MessageView> admit(List<MessageView> batch, DeliveryCalls calls) throws InterruptedException;

  /** Called before a message that {@link #admit} returned is acknowledged. */
  default void settled(MessageView message) {}
}
