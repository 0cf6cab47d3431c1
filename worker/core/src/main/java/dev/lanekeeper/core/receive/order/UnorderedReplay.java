package dev.lanekeeper.core.receive.order;

import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.Submission;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.store.consumer.ConsumerPause;
import dev.lanekeeper.core.store.consumer.ConsumerPauses;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.store.queue.QueuePositions.Position;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Entry;
import dev.lanekeeper.core.store.queue.UnorderedMessages.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jdbi.v3.core.Handle;
import org.jdbi.v3.core.Jdbi;

/**
 * Restores the order of messages that were stored because the broker delivered them without its
 * ordering guarantee. Submits them to their lanes in the order of their offsets, and removes them
 * once they are settled or deferred. Pauses the consumer group if an offset stays missing, or if
 * later messages of the same queue have overtaken a stored message. One thread runs this task every
 * {@link #INTERVAL}; the task never waits for a handler.
 */
public final class UnorderedReplay implements Runnable {
  public static final Duration INTERVAL = Duration.ofMillis(100);

  /** How often the database is polled while no stored message is ready. */
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * How long to wait before processing stored messages, so that other workers can store their own
   * unordered shipments and write each queue's position (its next expected offset).
   */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

  private static final Duration MAX_INTERRUPTION = Duration.ofSeconds(10);
  private static final Duration GAP_TIMEOUT = Duration.ofSeconds(30);

  private final String workerId;
  private final Map<QueueKey, Started> running = new HashMap<>();
  private final Map<QueueKey, Wait> waits = new HashMap<>();
  private final Jdbi jdbi;
  private final QueueOrder order;
  private final OffsetExemption exemption;
  private final LaneScheduler lanes;
  private final OrderListener listener;
  private final LongSupplier nanoTime;
  private long lastPoll;

  /**
   * A message that may be processed, and the offset that its queue expects next once the message is
   * settled.
   */
  private record Ready(Entry entry, long nextOffset) {}

  private record Started(List<Ready> messages, Submission submission) {}

  /**
   * The waiting times of a queue that has stored messages. Times are readings of the monotonic
   * clock.
   *
   * @param advancedAt when the queue reached {@code nextOffset}
   */
  private record Wait(long startedAt, long nextOffset, long advancedAt) {}

  /**
   * Creates the task.
   *
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public UnorderedReplay(
      String workerId,
      Jdbi jdbi,
      QueueOrder order,
      OffsetExemption exemption,
      LaneScheduler lanes,
      OrderListener listener,
      LongSupplier nanoTime) {
    this.workerId = workerId;
    this.jdbi = jdbi;
    this.order = order;
    this.exemption = exemption;
    this.lanes = lanes;
    this.listener = listener;
    this.nanoTime = nanoTime;
    this.lastPoll = nanoTime.getAsLong() - POLL_INTERVAL.toNanos();
  }

  @Override
  public void run() {
    if (hasElapsed(MAX_INTERRUPTION, lastPoll)) {
      // Restart the timeouts for missing offsets, because missing messages could not arrive during
      // the pause or outage that interrupted polling.
      waits.clear();
    }
    if (lanes.isHalted()) {
      return;
    }
    running.values().forEach(started -> started.submission().deferIfDue());
    if (!removeSettled() && !hasElapsed(POLL_INTERVAL, lastPoll)) {
      return;
    }
    order.publish();
    for (Position position : order.refresh()) {
      if (position.storedCount() > 0 && claim(position.queue())) {
        replay(position);
      } else {
        waits.remove(position.queue());
      }
    }
    lastPoll = nanoTime.getAsLong();
  }

  /** Writes this worker's progress to the database when the worker stops. */
  public void finish() {
    removeSettled();
    order.publish();
  }

  private boolean claim(QueueKey queue) {
    return jdbi.inTransaction(handle -> order.positions().claim(handle, queue, workerId));
  }

  /**
   * Removes the settled messages of each queue whose submitted messages have all finished
   * processing. Returns whether there was such a queue.
   */
  private boolean removeSettled() {
    List<Started> finished =
        running.values().stream().filter(started -> started.submission().hasEnded()).toList();
    for (Started started : finished) {
      List<Ready> durable = started.messages().subList(0, started.submission().durableCount());
      jdbi.useTransaction(handle -> durable.forEach(message -> remove(handle, message)));
    }
    return running.values().removeAll(finished);
  }

  private void remove(Handle handle, Ready message) {
    order.positions().advance(handle, message.entry().queue(), message.nextOffset());
    order.messages().remove(handle, message.entry());
  }

  private void replay(Position position) {
    Wait wait = updateWait(position);
    if (running.containsKey(position.queue()) || !hasElapsed(GRACE_PERIOD, wait.startedAt())) {
      return;
    }
    List<Entry> stored =
        jdbi.inTransaction(handle -> order.messages().first(handle, position.queue()));
    List<Entry> readable =
        stored.stream().filter(entry -> lanes.isReadable(entry.message())).toList();
    List<Ready> ready = jdbi.inTransaction(handle -> takeReady(handle, stored, readable, wait));
    if (!ready.isEmpty()) {
      submit(position.queue(), ready);
    } else if (!stored.isEmpty()
        && stored.getFirst().status() == Status.WAITING
        && hasElapsed(GAP_TIMEOUT, wait.advancedAt())) {
      pause(stored.getFirst(), position.nextOffset());
    }
  }

  private Wait updateWait(Position position) {
    long now = nanoTime.getAsLong();
    return waits.merge(
        position.queue(),
        new Wait(now, position.nextOffset(), now),
        (before, current) ->
            before.nextOffset() == current.nextOffset()
                ? before
                : new Wait(before.startedAt(), current.nextOffset(), now));
  }

  private List<Ready> takeReady(
      Handle handle, List<Entry> stored, List<Entry> readable, Wait wait) {
    List<Ready> ready = new ArrayList<>();
    long nextOffset = wait.nextOffset();
    for (Entry entry : stored) {
      boolean isNext = entry.offset() == nextOffset && !entry.queue().isRetryTopic();
      // If earlier offsets are missing, wait briefly for them, even if this message could safely be
      // processed out of order. Processing it now would delete its row without advancing the
      // queue's position, so its own offset would later appear to be missing too.
      boolean gapMayClose =
          entry.offset() > nextOffset && !hasElapsed(GRACE_PERIOD, wait.advancedAt());
      if (isNext || entry.status() == Status.RELEASED) {
        nextOffset = Math.max(nextOffset, entry.offset() + 1);
      } else if (gapMayClose
          || !readable.contains(entry)
          || !exemption.appliesTo(handle, entry.message())) {
        break;
      }
      order.messages().countDelivery(handle, entry);
      ready.add(new Ready(entry, nextOffset));
    }
    return ready;
  }

  private void submit(QueueKey queue, List<Ready> ready) {
    List<Envelope> messages =
        ready.stream().map(next -> lanes.envelope(next.entry().message(), () -> true)).toList();
    running.put(queue, new Started(ready, lanes.submit(messages)));
  }

  /**
   * Pauses the consumer group because the order of a queue cannot be restored. The same stored
   * messages cause only one pause. Otherwise the consumer group would be paused again as soon as an
   * operator resumed it.
   */
  private void pause(Entry head, long nextOffset) {
    String reason =
        String.format(
            Locale.ROOT,
            "the order of queue %s cannot be restored: %s (sent at %s) %s; see ops/README.md#deliveries-are-not-ordered",
            head.queue(),
            head.message(),
            head.message().bornAt(),
            describeProblem(head, nextOffset));
    jdbi.useTransaction(handle -> {
      if (order.messages().markReported(handle)) {
        new ConsumerPauses()
            .begin(
                handle,
                order.positions().consumerGroup(),
                ConsumerPause.WORKERS,
                reason,
                Optional.empty());
      }
    });
    listener.orderLost(head.queue(), reason);
  }

  private static String describeProblem(Entry head, long nextOffset) {
    if (head.queue().isRetryTopic()) {
      return "came from the retry topic, which has no order";
    }
    return head.offset() < nextOffset
        ? "was overtaken by later messages of its queue"
        : "waits for the offsets " + nextOffset + " to " + (head.offset() - 1);
  }

  private boolean hasElapsed(Duration duration, long since) {
    return nanoTime.getAsLong() - since >= duration.toNanos();
  }
}
