package dev.lanekeeper.core.receive.order;

import dev.lanekeeper.core.store.queue.QueueKey;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * Tracks which messages are settled (have a committed result) in the latest ordered batch that this
 * process received from each queue. The messages of a batch may be settled in any order.
 * Thread-safe.
 */
final class BatchProgress {
  private final Map<QueueKey, Batch> batches = new HashMap<>();

  private record Batch(NavigableSet<Long> unsettled, long end) {
    long nextOffset() {
      return unsettled.isEmpty() ? end : unsettled.first();
    }
  }

  synchronized void delivered(QueueKey queue, List<Long> offsets) {
    NavigableSet<Long> unsettled = new TreeSet<>(offsets);
    batches.put(queue, new Batch(unsettled, unsettled.last() + 1));
  }

  synchronized void settled(QueueKey queue, long offset) {
    Batch batch = batches.get(queue);
    if (batch != null) {
      batch.unsettled().remove(offset);
    }
  }

  /** Returns the first offset that this process does not know to be settled. */
  synchronized long nextOffset(QueueKey queue) {
    Batch batch = batches.get(queue);
    return batch == null ? 0 : batch.nextOffset();
  }

  synchronized List<QueueKey> queues() {
    return List.copyOf(batches.keySet());
  }
}
