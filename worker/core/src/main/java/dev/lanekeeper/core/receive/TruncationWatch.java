package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.admin.QueueContent;
import dev.lanekeeper.core.admin.ReadFailureLog;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.receive.RecentDeliveries.Mark;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that a broker has lost the end of a queue, in simple and push mode. A stored message
 * never changes, so it is lost if the broker has another one at its offset, or if the queue ends
 * before it. The consumer group's offset is no evidence: other workers, filters and rewinds move
 * it. One thread runs this task.
 */
public final class TruncationWatch implements Runnable {
  /** How far the worker's clock may be ahead of the broker's, by which a rewind searches. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(1);

  private static final Logger log = LoggerFactory.getLogger(TruncationWatch.class);

  /** Learns of each loss once. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Called when the broker no longer has a message that it has delivered.
     *
     * @param period how far a rewind must go back from now, to fetch every skipped message
     */
    void truncated(QueueOffset lost, Duration period);
  }

  private enum Finding {
    PRESENT,
    REPLACED,
    BEYOND_END,
    EXPIRED,
    /** The broker has not returned the message, which proves nothing. */
    UNKNOWN
  }

  private final RecentDeliveries deliveries;
  private final QueueContent.Reader reader;
  private final LongSupplier nanoTime;
  private final Listener listener;
  private final ReadFailureLog failures =
      ReadFailureLog.immediate(
          log, "a queue's last delivered message", "a broker could lose messages unnoticed");
  private final Map<Mark, Long> lastSeen = new HashMap<>();

  /** The messages that were beyond the end of a writable queue at the previous comparison. */
  private final Set<Mark> missing = new HashSet<>();

  public TruncationWatch(
      RecentDeliveries deliveries,
      QueueContent.Reader reader,
      LongSupplier nanoTime,
      Listener listener) {
    this.deliveries = deliveries;
    this.reader = reader;
    this.nanoTime = nanoTime;
    this.listener = listener;
  }

  @Override
  public void run() {
    // First, because a message that arrives during the requests can be beyond the end they return.
    Map<String, List<Mark>> marks = deliveries.marks();
    if (marks.isEmpty()) {
      return;
    }
    Set<Mark> all = new HashSet<>();
    Map<String, List<Long>> offsets = new HashMap<>();
    marks.forEach((queue, ofQueue) -> {
      all.addAll(ofQueue);
      offsets.put(queue, ofQueue.stream().map(it -> it.position().offset()).distinct().toList());
    });
    lastSeen.keySet().retainAll(all);
    missing.retainAll(all);
    long start = nanoTime.getAsLong();
    try {
      List<String> unreadable = new ArrayList<>();
      for (QueueContent queue : reader.read(offsets)) {
        List<Mark> ofQueue = marks.getOrDefault(queue.name(), List.of());
        if (ofQueue.stream().anyMatch(mark -> find(mark, queue) == Finding.UNKNOWN)) {
          queue.failure().ifPresent(why -> unreadable.add("queue " + queue.name() + ": " + why));
        }
        compare(ofQueue, queue, start);
      }
      unreadable.stream().findFirst().ifPresentOrElse(failures::failed, failures::succeeded);
    } catch (IOException unavailable) {
      failures.failed(unavailable);
    }
  }

  private void compare(List<Mark> marks, QueueContent queue, long now) {
    if (marks.stream().anyMatch(mark -> isProvenLost(mark, queue))) {
      report(marks.stream().filter(mark -> isAbsent(find(mark, queue))).toList());
      return;
    }
    for (Mark mark : marks) {
      Finding finding = find(mark, queue);
      if (finding == Finding.PRESENT) {
        lastSeen.put(mark, now);
      }
      if (finding == Finding.BEYOND_END && queue.isWritable()) {
        missing.add(mark);
      } else {
        missing.remove(mark);
      }
      boolean isLast = mark.equals(marks.getLast());
      if (finding == Finding.EXPIRED || (!isLast && !isAbsent(finding))) {
        deliveries.forget(mark);
      }
    }
  }

  /**
   * A short queue must be seen twice, because a new master may still be indexing its messages. It
   * must also be writable: a replica that only stands in for its master may be behind, and loses
   * nothing (see {@code RouteInfoManager.pickupTopicRouteData} in RocketMQ 5.3.3).
   */
  private boolean isProvenLost(Mark mark, QueueContent queue) {
    Finding finding = find(mark, queue);
    return finding == Finding.REPLACED
        || (finding == Finding.BEYOND_END && queue.isWritable() && missing.contains(mark));
  }

  private static boolean isAbsent(Finding finding) {
    return finding == Finding.REPLACED || finding == Finding.BEYOND_END;
  }

  private static Finding find(Mark mark, QueueContent queue) {
    long offset = mark.position().offset();
    if (offset < queue.begin()) {
      return Finding.EXPIRED;
    }
    Instant stored = queue.bornAt().get(offset);
    if (stored != null) {
      return stored.equals(mark.bornAt()) ? Finding.PRESENT : Finding.REPLACED;
    }
    return offset >= queue.end() ? Finding.BEYOND_END : Finding.UNKNOWN;
  }

  private void report(List<Mark> lost) {
    long now = nanoTime.getAsLong();
    long sinceSeen =
        Collections.max(
            lost.stream()
                .map(mark -> now - lastSeen.getOrDefault(mark, mark.deliveredAt()))
                .toList());
    lost.forEach(deliveries::forget);
    listener.truncated(lost.getFirst().position(), MAX_CLOCK_SKEW.plusNanos(sinceSeen));
  }
}
