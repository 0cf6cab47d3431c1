package dev.lanekeeper.core.telemetry;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks the times of the latest receive call, delivery and settlement (the commit of a message's
 * outcome). Thread-safe.
 */
public final class Activity {
  private final LongSupplier nanoTime;
  private final AtomicLong lastDelivery;
  private final AtomicLong lastReceive;
  private final AtomicReference<@Nullable Long> firstActivity = new AtomicReference<>();
  private final AtomicReference<@Nullable Long> lastSettlement = new AtomicReference<>();

  /** Creates a tracker that uses {@code nanoTime} as its monotonic clock. */
  public Activity(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
    this.lastDelivery = new AtomicLong(nanoTime.getAsLong());
    this.lastReceive = new AtomicLong(nanoTime.getAsLong());
  }

  /** Records that receiving has started, which counts as the latest receive call and delivery. */
  public void receivingStarted() {
    lastDelivery.set(nanoTime.getAsLong());
    lastReceive.set(nanoTime.getAsLong());
  }

  /** Records that a receive call returned. */
  void received(int messages) {
    long now = nanoTime.getAsLong();
    lastReceive.set(now);
    if (messages > 0) {
      firstActivity.compareAndSet(null, now);
      lastDelivery.set(now);
    }
  }

  /** Records that a message's outcome was committed. */
  void settled() {
    long now = nanoTime.getAsLong();
    lastDelivery.set(now);
    firstActivity.compareAndSet(null, now); // A held message can be settled before any delivery.
    lastSettlement.set(now);
  }

  /** Returns the monotonic time at which a message was last delivered or settled. */
  public long lastDelivery() {
    return lastDelivery.get();
  }

  /** Returns the nanoseconds since a message was delivered or settled. */
  public long sinceDelivery() {
    return nanoTime.getAsLong() - lastDelivery.get();
  }

  /** Returns the nanoseconds since a receive call returned. */
  long sinceReceive() {
    return nanoTime.getAsLong() - lastReceive.get();
  }

  /** Returns the time from the first delivery or settlement to the last settlement, or zero. */
  Duration busy() {
    Long from = firstActivity.get();
    Long to = lastSettlement.get();
    return from == null || to == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, to - from));
  }

  LongSupplier clock() {
    return nanoTime;
  }
}
