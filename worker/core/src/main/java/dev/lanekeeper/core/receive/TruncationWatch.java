package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.admin.QueueContent;
import dev.lanekeeper.core.admin.ReadFailureLog;
import dev.lanekeeper.core.receive.RecentDeliveries.Mark;
import dev.lanekeeper.core.restore.Truncation;
import java.io.IOException;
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
  private static final Logger log = LoggerFactory.getLogger(TruncationWatch.class);

  /** Learns of each loss once. */
  @FunctionalInterface
  public interface Listener {
    /**
     * Called when the broker no longer has a message that it has delivered.
     *
     * @throws IOException if the loss must be reported again at the next comparison
     */
    void truncated(Truncation truncation) throws IOException;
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

  /**
   * The messages that were beyond the end of a writable queue, or in an emptied one, at the
   * previous comparison.
   */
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

  private void compare(List<Mark> marks, QueueContent queue, long now) throws IOException {
    if (marks.stream().anyMatch(mark -> isProvenLost(mark, queue))) {
      report(marks.stream().filter(mark -> isAbsent(find(mark, queue))).toList(), queue);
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

  /**
   * The report of an emptied queue waits for the next comparison. By then, the checkpoints show
   * whether the topic was created again.
   */
  private void report(List<Mark> lost, QueueContent queue) throws IOException {
    Mark first = lost.getFirst();
    boolean isEmptied = isEmptied(queue, first);
    if (isEmptied && missing.add(first)) {
      return;
    }
    long now = nanoTime.getAsLong();
    long sinceSeen =
        Collections.max(
            lost.stream()
                .map(mark -> now - lastSeen.getOrDefault(mark, mark.deliveredAt()))
                .toList());
    listener.truncated(new Truncation(first.position(), now - sinceSeen, isEmptied));
    lost.forEach(deliveries::forget);
  }

  /** Returns whether the queue begins again, without a message from before the lost one. */
  private boolean isEmptied(QueueContent queue, Mark lost) throws IOException {
    return queue.begin() == 0
        && reader.read(Map.of(queue.name(), List.of(0L))).stream()
            .flatMap(content -> content.bornAt().values().stream())
            .allMatch(lost.bornAt()::isBefore);
  }
}
