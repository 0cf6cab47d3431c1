package dev.lanekeeper.spring.autoconfigure;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.api.Message;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Warns if a method is called again for a message although it has returned normally. A marker that
 * it has set outside the database could then make it skip the message. Thread-safe.
 */
final class RolledBackCalls {

  private static final Logger log = LoggerFactory.getLogger(RolledBackCalls.class);

  private static final int MAX_REMEMBERED = 10_000;
  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);

  private final Set<DedupKey> keys = new HashSet<>();
  private final String method;
  private long nextWarning = System.nanoTime();

  RolledBackCalls(String method) {
    this.method = method;
  }

  synchronized void add(List<Message> messages) {
    if (keys.size() > MAX_REMEMBERED) {
      keys.clear(); // Parked messages, and those that other instances continue, stay behind.
    }
    messages.forEach(message -> keys.add(message.dedupKey()));
  }

  synchronized void warnIfRepeated(List<Message> messages) {
    for (Message message : messages) {
      if (keys.remove(message.dedupKey()) && System.nanoTime() - nextWarning >= 0) {
        nextWarning = System.nanoTime() + WARNING_INTERVAL.toNanos();
        log.warn(
            "{} returned normally for {}, but its transaction rolled back, so it is called again."
                + " If it has marked the event as consumed outside the database, the event is lost:"
                + " remove the marker, or set @LaneListener(transactional = false). This is logged at"
                + " most once a minute",
            method,
            message);
      }
    }
  }
}
