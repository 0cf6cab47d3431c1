package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ReceiptHandle;
import dev.lanekeeper.common.output.CountText;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.lane.Submission;
import dev.lanekeeper.core.message.QueueOffset;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.CrashDetection;
import dev.lanekeeper.core.process.Envelope;
import dev.lanekeeper.core.process.Outcome;
import dev.lanekeeper.core.receive.order.QueueOrder;
import dev.lanekeeper.core.restore.LossGuard;
import dev.lanekeeper.core.restore.QueueHistory;
import dev.lanekeeper.core.store.queue.QueueKey;
import dev.lanekeeper.core.trace.DeliveryTrace;
import dev.lanekeeper.core.trace.MessageTraces;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits the pulled messages of a queue to the lanes, and advances the queue's offset over those
 * that are settled or deferred. Thread-safe; one thread at a time may dispatch for each queue.
 */
public final class PullDispatcher {

  private static final Logger log = LoggerFactory.getLogger(PullDispatcher.class);

  /** How often the offset advances while the rest of a shipment is unfinished. */
  private static final Duration ADVANCE_INTERVAL = Duration.ofMillis(250);

  /** A queue that this worker has locked at its broker. */
  public interface LockedQueue {

    QueueKey key();

    /** Returns whether the lock is still valid. Thread-safe. */
    boolean isLocked();

    /** Returns whether the queue's previous owner may have started the next messages. */
    CrashDetection.Past past();

    /**
     * Sets the offset at which the consumer group continues.
     *
     * @param newMessages how many of the passed messages were not duplicates
     */
    void advanceTo(long offset, long newMessages) throws InterruptedException;
  }

  private final ReceiveSettings settings;
  private final LaneScheduler lanes;
  private final ReceiveEvents events;
  private final MessageTraces traces;
  private final QueueOrder order;
  private final LossGuard guard;
  private final QueueHistory history;
  private volatile boolean hasOtherConsumers;
  private volatile boolean followsConcurrentListener;
  private final AtomicBoolean hasWarnedOfQueueGroups = new AtomicBoolean();

  public PullDispatcher(
      ReceiveSettings settings,
      LaneScheduler lanes,
      ReceiveEvents events,
      MessageTraces traces,
      QueueOrder order,
      QueueHistory history) {
    this.settings = settings;
    this.lanes = lanes;
    this.events = events;
    this.traces = traces;
    this.order = order;
    this.history = history;
    this.guard = history.guard();
  }

  /** Returns whether the handler has its own transactions, which the database cannot fence. */
  public boolean runsListener() {
    return lanes.runsListener();
  }

  /** Returns whether an attempt is running. */
  public boolean isBusy() {
    return lanes.busy() > 0;
  }

  public QueueHistory history() {
    return history;
  }

  /**
   * Reports the offset at which a queue continues, so that a loss is detected without a message.
   *
   * @param storedAfter a time before the broker stored the message at this offset
   */
  public void continuesAt(QueueOffset next, Instant storedAfter) {
    guard.acknowledgedBelow(next, storedAfter);
  }

  /** Returns whether the consumer group has consumers other than workers. */
  public boolean hasOtherConsumers() {
    return hasOtherConsumers;
  }

  /**
   * Records how many consumers of the group are not workers. While there are any, no message is
   * deferred: one of them could get the queue, and apply later messages first.
   */
  public synchronized void otherConsumers(int count) {
    guard.otherConsumers(count > 0);
    if (count > 0 && !hasOtherConsumers) {
      log.info(
          "the consumer group has {}: until the takeover is complete, no message is deferred",
          CountText.of(count, "other consumer"));
    } else if (count == 0 && hasOtherConsumers) {
      log.info("the takeover is complete: the consumer group has only workers");
    }
    hasOtherConsumers = count > 0;
  }

  /**
   * Processes consecutive messages of a queue, and waits until each has an outcome.
   *
   * @return false if some messages must be delivered again
   */
  public boolean dispatch(LockedQueue queue, List<RawMessage> messages)
      throws InterruptedException {
    List<ReceiptHandle> positions =
        messages.stream().map(message -> position(queue.key(), message)).toList();
    // Workers in another mode may have left unordered deliveries, which must be applied first.
    if (lanes.isHalted() || !order.admit(positions).isEmpty()) {
      return false;
    }
    events.received(messages.size());
    RawMessage first = messages.getFirst();
    guard.delivered(first.queueOffset().orElseThrow(), first.bornAt());
    List<Envelope> deliveries = envelopes(messages, queue::isLocked, queue.past());
    Submission submission = lanes.submit(deliveries);
    int done = 0;
    try {
      for (boolean ended = false; !ended; ) {
        ended =
            hasOtherConsumers
                ? submission.await(ADVANCE_INTERVAL)
                : submission.awaitOrDefer(ADVANCE_INTERVAL);
        int durable = submission.durableCount();
        if (durable > done) {
          positions.subList(done, durable).forEach(order::settled);
          queue.advanceTo(
              positions.get(durable - 1).queueOffset() + 1,
              submission.outcomes().subList(done, durable).stream()
                  .filter(outcome -> !(outcome.join() instanceof Outcome.Duplicate))
                  .count());
          deliveries.subList(done, durable).forEach(this::reportAcknowledged);
          done = durable;
        }
      }
    } finally {
      deliveries
          .subList(done, deliveries.size())
          .forEach(it -> reportReturned(it, queue::isLocked));
    }
    return done == messages.size();
  }

  /**
   * Processes messages of an old listener's retry topic, and returns how many leading ones are
   * durable.
   */
  public int dispatchRetries(List<RawMessage> messages, BooleanSupplier hasLease)
      throws InterruptedException {
    events.received(messages.size());
    List<Envelope> deliveries = envelopes(messages, hasLease, CrashDetection.Past.MAY_BE_ATTEMPTED);
    Submission submission = lanes.submit(deliveries);
    while (!submission.hasEnded()) {
      submission.awaitOrDefer(ADVANCE_INTERVAL);
    }
    int durable = submission.durableCount();
    deliveries.subList(0, durable).forEach(this::reportAcknowledged);
    deliveries.subList(durable, deliveries.size()).forEach(it -> reportReturned(it, hasLease));
    return durable;
  }

  private List<Envelope> envelopes(
      List<RawMessage> messages, BooleanSupplier hasLease, CrashDetection.Past past) {
    Instant now = traces.now();
    List<Envelope> envelopes =
        messages.stream()
            .map(raw -> lanes.envelope(raw, hasLease, past).traced(traces.received(raw, now)))
            .toList();
    warnOfQueueGroups(envelopes.getFirst().raw());
    return envelopes;
  }

  /** Records that a concurrent listener has consumed with this consumer group. */
  public void sawConcurrentListener() {
    followsConcurrentListener = true;
  }

  private void warnOfQueueGroups(RawMessage message) {
    if (followsConcurrentListener
        && !hasWarnedOfQueueGroups.get()
        && message.isGroupedByQueue()
        && !hasWarnedOfQueueGroups.getAndSet(true)) {
      log.warn(
          "consumer group {} had a concurrent listener, but now each queue is one group, so a failing message blocks its queue."
              + " Set the group key to \"message\"; see worker/docs/switching.md",
          settings.consumerGroup());
    }
  }

  private static ReceiptHandle position(QueueKey queue, RawMessage message) {
    return new ReceiptHandle(
        queue.broker(), queue.id(), message.queueOffset().orElseThrow().offset(), true, false);
  }

  private void reportAcknowledged(Envelope delivery) {
    DeliveryTrace.endSettleSpan(
        delivery.trace().startSettleSpan(), Acknowledgement.ACCEPTED.label());
    events.acknowledged(Acknowledgement.ACCEPTED);
  }

  private void reportReturned(Envelope delivery, BooleanSupplier hasLease) {
    Span span = delivery.trace().startSettleSpan();
    if (hasLease.getAsBoolean()) {
      DeliveryTrace.endSettleSpan(span, Returns.HANDED_BACK);
      events.handedBack();
    } else {
      DeliveryTrace.endSettleSpan(span, Acknowledgement.LATE.label());
      events.leaseLost();
    }
  }
}
