package dev.lanekeeper.core.receive.order;

import dev.lanekeeper.core.store.queue.QueueKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Tracks which messages are settled (have a committed result) in the latest ordered shipment that
 * this process received from each queue. The messages of a shipment may be settled in any order.
 * Thread-safe.
 */
final class ShipmentProgress {
  private final Map<QueueKey, Shipment> shipments = new HashMap<>();

  private record Shipment(NavigableSet<Long> unsettled, long end) {
    long nextOffset() {
      return unsettled.isEmpty() ? end : unsettled.first();
    }
  }

  synchronized void delivered(QueueKey queue, List<Long> offsets) {
    NavigableSet<Long> unsettled = new TreeSet<>(offsets);
    shipments.put(queue, new Shipment(unsettled, unsettled.last() + 1));
  }

  synchronized void settled(QueueKey queue, long offset) {
    Shipment shipment = shipments.get(queue);
    if (shipment != null) {
      shipment.unsettled().remove(offset);
    }
  }

  /** Returns the first offset that this process does not know to be settled. */
  synchronized long nextOffset(QueueKey queue) {
    Shipment shipment = shipments.get(queue);
    return shipment == null ? 0 : shipment.nextOffset();
  }

  synchronized List<QueueKey> queues() {
    return List.copyOf(shipments.keySet());
  }
}
