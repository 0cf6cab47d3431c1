package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.DeliveryCalls;
import dev.lanekeeper.core.restore.LossGuard;
import dev.lanekeeper.core.store.queue.QueueKey;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * Wraps a delivery filter, and reports the first offset of each queue among the messages that pass
 * the filter to the {@link LossGuard}, which detects acknowledged messages that the database has
 * lost. The broker delivers an ordered shipment only after all earlier messages of its queue are
 * acknowledged, so the database must have a record of the messages before this offset. The last
 * message of each queue goes to {@link RecentDeliveries}, to detect what the broker loses.
 * Thread-safe.
 */
public record PositionReporter(DeliveryFilter filter, LossGuard guard, RecentDeliveries deliveries)
    implements DeliveryFilter {

  @Override
  public List<MessageView> admit(List<MessageView> shipment, DeliveryCalls calls)
      throws InterruptedException {
    Set<String> queues = new HashSet<>();
    for (int i = shipment.size() - 1; i >= 0; i--) {
      Instant bornAt = Instant.ofEpochMilli(shipment.get(i).getBornTimestamp());
      MessageViews.queueOffset(shipment.get(i))
          .filter(offset -> queues.add(offset.queue()))
          .ifPresent(last -> deliveries.delivered(last, bornAt));
    }
    return filter.admit(shipment, calls);
  }

  @Override
  public Set<QueueKey> overtaking(List<MessageView> admitted) {
    Set<QueueKey> overtaking = filter.overtaking(admitted);
    Set<String> queues = new HashSet<>();
    for (MessageView message : admitted) {
      MessageViews.queueOffset(message)
          .filter(offset -> queues.add(offset.queue()))
          .filter(_ -> MessageViews.queue(message).filter(overtaking::contains).isEmpty())
          .ifPresent(
              first -> guard.delivered(first, Instant.ofEpochMilli(message.getBornTimestamp())));
    }
    return overtaking;
  }

  @Override
  public void acknowledging(MessageView message) {
    filter.acknowledging(message);
  }
}
