package dev.lanekeeper.pull;

import dev.lanekeeper.core.restore.Bookmark;
import dev.lanekeeper.core.restore.QueueHistory;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The positions that the readers have reached, until they are stored. The database gets the
 * bookmarks first. So the broker has no offset beyond a bookmark, where the next reader could not
 * verify it. Thread-safe.
 */
final class PendingOffsets {
  private static final Logger log = LoggerFactory.getLogger(PendingOffsets.class);

  private final Map<BrokerQueue, Position> pending = new ConcurrentHashMap<>();
  private final Map<BrokerQueue, Bookmark> saved = new HashMap<>();
  private final QueueHistory history;
  private final BookmarkFailures failures;

  PendingOffsets(QueueHistory history, BookmarkFailures failures) {
    this.failures = failures;
    this.history = history;
  }

  void add(BrokerQueue queue, Position position) {
    pending.put(queue, position);
  }

  boolean contains(BrokerQueue queue) {
    return pending.containsKey(queue);
  }

  /** Discards the position of a queue, and waits until it is no longer being stored. */
  synchronized void withdraw(BrokerQueue queue) {
    pending.remove(queue);
    saved.remove(queue);
  }

  /** Stores the positions. Those that fail stay pending. */
  synchronized void store() throws InterruptedException {
    pending.keySet().removeIf(BrokerQueue::isReleased);
    saved.keySet().removeIf(BrokerQueue::isReleased);
    Map<BrokerQueue, Position> positions = Map.copyOf(pending);
    try {
      saveBookmarks(positions);
    } catch (RuntimeException unavailable) {
      failures.add(unavailable);
      return;
    }
    Set<String> failedBrokers = new HashSet<>();
    for (Map.Entry<BrokerQueue, Position> entry : positions.entrySet()) {
      BrokerQueue queue = entry.getKey();
      try {
        if (!queue.isReleased() && !failedBrokers.contains(queue.key().broker())) {
          queue.storeOffset(entry.getValue().offset());
          pending.remove(queue, entry.getValue());
        }
      } catch (IOException unavailable) {
        log.debug("cannot store the offset of {}", queue.name(), unavailable);
        failedBrokers.add(queue.key().broker());
      }
    }
  }

  private void saveBookmarks(Map<BrokerQueue, Position> positions) {
    Map<BrokerQueue, Bookmark> changed = new HashMap<>();
    positions.forEach((queue, position) ->
        position.previous().ifPresent(bookmark -> changed.put(queue, bookmark)));
    saved.forEach(changed::remove);
    if (!changed.isEmpty()) {
      Map<String, Bookmark> byName = new HashMap<>();
      changed.forEach((queue, bookmark) -> byName.put(queue.name(), bookmark));
      history.save(byName);

      saved.putAll(changed);
    }
  }
}
