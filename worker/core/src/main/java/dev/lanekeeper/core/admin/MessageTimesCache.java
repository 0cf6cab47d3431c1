package dev.lanekeeper.core.admin;

import dev.lanekeeper.core.admin.Offsets.IndexEntry;
import dev.lanekeeper.core.admin.Offsets.Times;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * Remembers the times of messages from one periodic reading to the next, because a broker returns
 * them only with the whole body. A crashed broker can put another message at the same offset. A
 * message is therefore fetched again if its queue's end or its index entry has changed, or if the
 * previous reading did not get it. Not thread-safe.
 */
final class MessageTimesCache {
  private record Key(String broker, IndexEntry entry, long queueEnd) {}

  private final Offsets offsets;
  private Map<Key, Times> previous = Map.of();
  private Map<Key, Times> current = new HashMap<>();

  MessageTimesCache(Offsets offsets) {
    this.offsets = offsets;
  }

  /** Forgets the messages that the last reading has not used. Call this before each reading. */
  void beginReading() {
    previous = current;
    current = new HashMap<>();
  }

  /**
   * Returns the times of a message.
   *
   * @param queueEnd the offset after the last message of its queue
   * @throws UnreadableMessageException if the broker does not return the message
   */
  Times get(String broker, RemotingConnection connection, IndexEntry entry, long queueEnd)
      throws IOException {
    Key key = new Key(broker, entry, queueEnd);
    Times times = current.getOrDefault(key, previous.get(key));
    if (times == null) {
      times = offsets.times(connection, entry);
    }
    current.put(key, times);
    return times;
  }
}
