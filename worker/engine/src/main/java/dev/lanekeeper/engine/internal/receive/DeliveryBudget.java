package dev.lanekeeper.engine.internal.receive;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * Decides what a return to the broker may cost. Each return uses one delivery of a message. After
 * the last one, by default the 17th, the proxy dead-letters it and delivers its successors
 * (ops/rocketmq.md, "Dead letters"). Thread-safe.
 */
final class DeliveryBudget {
  /** The delay for an immediate redelivery. */
  static final Duration MIN_DELAY = Duration.ofMillis(10);

  /** How many deliveries an outage may use to offer a message to other workers. */
  private static final int OUTAGE_DELIVERIES = 3;

  /** How many deliveries a batch may use while it waits for earlier messages of its queue. */
  private static final int POSTPONED_DELIVERIES = 6;

  /** Outlasts the longest delay of a returned batch, and the wait for the next trial. */
  private static final Duration RETURN_TIME = Duration.ofSeconds(45);

  private final AtomicInteger keptBatches = new AtomicInteger();
  private final LongSupplier nanoTime;
  private volatile long expectedUntil;

  DeliveryBudget(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.expectedUntil = nanoTime.getAsLong();
  }

  /** Notes a received batch. Run the result when it is acknowledged or returned. */
  Runnable received(List<MessageView> batch) {
    if (deliveries(batch) < OUTAGE_DELIVERIES) {
      return () -> {};
    }
    keptBatches.incrementAndGet();
    return keptBatches::decrementAndGet;
  }

  /**
   * Returns whether the worker has a batch that it must keep through an outage, or expects one
   * back. Otherwise that batch could arrive just after each trial, and return each time.
   */
  boolean keepsMessages() {
    return keptBatches.get() > 0 || expectedUntil - nanoTime.getAsLong() > 0;
  }

  /** Returns whether a batch that is not in turn may wait at the broker. */
  static boolean mayPostpone(List<MessageView> batch) {
    return deliveries(batch) < POSTPONED_DELIVERIES;
  }

  /**
   * Notes that a pausing or stopping worker returns a batch, and returns how long it must stay
   * invisible. Each open receive call of such workers can get it again, so the delay grows tenfold
   * with each delivery, until it outlasts those calls.
   */
  Duration returnWhenHalted(List<MessageView> batch, Duration longPoll) {
    if (deliveries(batch) > OUTAGE_DELIVERIES) {
      expectedUntil = nanoTime.getAsLong() + RETURN_TIME.toNanos();
    }
    double millis = MIN_DELAY.toMillis() * Math.pow(10, Math.max(0, deliveries(batch) - 1));
    return Duration.ofMillis(
        (long) Math.min(millis, (double) Math.max(MIN_DELAY.toMillis(), longPoll.toMillis())));
  }

  private static int deliveries(List<MessageView> batch) {
    int most = 0;
    for (MessageView message : batch) {
      most = Math.max(most, message.getDeliveryAttempt());
    }
    return most;
  }
}
