package dev.lanekeeper.outbox;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.JdbiException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a process that stops once it is idle need not wait for the outbox any longer. It
 * reads the tables, because the active relay may be in another process. Thread-safe.
 */
final class OutboxDrain {
  private static final Logger log = LoggerFactory.getLogger(Relay.class);
  private static final Duration READ_INTERVAL = Duration.ofSeconds(1);

  /** One failure may pass, and one from before the first reading may have been fixed. */
  private static final int MAX_FAILURES = 2;

  private final Jdbi jdbi;
  private final Predicate<String> isMissing;
  private final LongSupplier nanoTime;
  private final Map<String, Progress> progress = new HashMap<>();
  private long nextReadNanos;
  private OptionalLong lastBusyNanos = OptionalLong.empty();

  /**
   * A topic's last reading, and how many readings have shown new failures since its backlog last
   * shrank.
   */
  private record Progress(OutboxBacklog backlog, int failures) {
    Progress next(OutboxBacklog now) {
      if (now.unsent() < backlog.unsent()) {
        return new Progress(now, 0);
      }
      return new Progress(now, now.failedSends() > backlog.failedSends() ? failures + 1 : failures);
    }
  }

  OutboxDrain(Jdbi jdbi, Predicate<String> isMissing, LongSupplier nanoTime) {
    this.jdbi = jdbi;
    this.isMissing = isMissing;
    this.nanoTime = nanoTime;
    this.nextReadNanos = nanoTime.getAsLong();
  }

  /**
   * Returns whether no row that can be sent was seen for the given time. If so, logs the rows that
   * stay.
   */
  synchronized boolean isIdleFor(Duration time) {
    long now = nanoTime.getAsLong();
    if (now - nextReadNanos < 0) {
      return false;
    }
    nextReadNanos = now + READ_INTERVAL.toNanos();
    try {
      List<OutboxBacklog> topics = read();
      if (topics.stream().map(OutboxBacklog::topic).anyMatch(this::canSend)) {
        lastBusyNanos = OptionalLong.of(now);
      }
      if (lastBusyNanos.isPresent() && now - lastBusyNanos.getAsLong() <= time.toNanos()) {
        return false;
      }
      topics.forEach(topic ->
          log.warn("messages that cannot be sent stay in the outbox: {}", topic.describe()));
      return true;
    } catch (JdbiException unavailable) {
      log.debug("cannot read the unsent messages of the outbox", unavailable);
      return false;
    }
  }

  private List<OutboxBacklog> read() {
    List<OutboxBacklog> topics = OutboxBacklog.read(jdbi);
    progress.keySet().retainAll(topics.stream().map(OutboxBacklog::topic).toList());
    topics.forEach(
        now -> progress.merge(now.topic(), new Progress(now, 0), (last, _) -> last.next(now)));
    return topics;
  }

  /** Returns false for a topic that is missing or keeps failing, or whose rows all follow a gap. */
  private boolean canSend(String topic) {
    return !isMissing.test(topic)
        && requireNonNull(progress.get(topic)).failures() < MAX_FAILURES
        && !jdbi.withHandle(handle -> new OutboxRows(topic).unsent(handle, 0, 1, List.of()))
            .isEmpty();
  }
}
