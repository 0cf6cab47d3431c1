package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.message.QueueOffset;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * Remembers the last message that each queue has delivered to this worker, for {@link
 * TruncationWatch}. A crashed broker can be back before the next comparison, so the last message
 * before each interruption is kept too, until it has been compared. Thread-safe.
 */
public final class RecentDeliveries {
  /** A broker needs longer than this to restart, or to be replaced by a replica. */
  static final Duration MIN_INTERRUPTION = Duration.ofSeconds(3);

  /** Bounds the memory while nothing is compared. The earliest messages are kept. */
  static final int MAX_PER_QUEUE = 16;

  /**
   * A message that the broker has had at a position.
   *
   * @param bornAt the creation time that the broker stores with the message. Unlike its id, it also
   *     differs for a message that was sent again
   * @param deliveredAt a monotonic time, in nanoseconds
   */
  record Mark(QueueOffset position, Instant bornAt, long deliveredAt) {}

  private final Map<String, Deque<Mark>> queues = new HashMap<>();
  private final LongSupplier nanoTime;

  public RecentDeliveries(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records the last message of a queue in an ordered shipment. */
  public synchronized void delivered(QueueOffset position, Instant bornAt) {
    Mark mark = new Mark(position, bornAt, nanoTime.getAsLong());
    Deque<Mark> marks = queues.computeIfAbsent(position.queue(), _ -> new ArrayDeque<>());
    if (!marks.isEmpty() && (continues(marks.getLast(), mark) || marks.size() == MAX_PER_QUEUE)) {
      marks.removeLast();
    }
    marks.add(mark);
  }

  private static boolean continues(Mark previous, Mark next) {
    return next.position().offset() > previous.position().offset()
        && next.deliveredAt() - previous.deliveredAt() < MIN_INTERRUPTION.toNanos();
  }

  /** Returns the remembered messages by the name of their queue, in the order of delivery. */
  synchronized Map<String, List<Mark>> marks() {
    Map<String, List<Mark>> copy = new HashMap<>();
    queues.forEach((queue, marks) -> copy.put(queue, List.copyOf(marks)));
    return copy;
  }

  synchronized void forget(Mark mark) {
    queues.computeIfPresent(
        mark.position().queue(),
        (_, marks) -> {
          marks.remove(mark);
          return marks.isEmpty() ? null : marks;
        });
  }
}
