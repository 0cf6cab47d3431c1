package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.HandlerSlot;
import java.time.Duration;
import java.util.OptionalDouble;
import java.util.function.LongSupplier;

/**
 * Limits the rate of attempts by starting them at even intervals, without a burst after an idle
 * period. Thread-safe.
 */
final class Throttle {

  private final long intervalNanos;
  private final Lanes lanes;
  private final Capacity capacity;
  private final LongSupplier nanoTime;
  private long nextStart;

  Throttle(OptionalDouble perSecond, Lanes lanes, Capacity capacity, LongSupplier nanoTime) {
    this.intervalNanos = perSecond.isPresent() ? (long) (1e9 / perSecond.getAsDouble()) : 0;
    this.lanes = lanes;
    this.capacity = capacity;
    this.nanoTime = nanoTime;
    this.nextStart = nanoTime.getAsLong();
  }

  boolean isEnabled() {
    return intervalNanos > 0;
  }

  /** Waits until an attempt may start. Returns false if the worker is paused or stopping. */
  boolean awaitStart(HandlerSlot slot) {
    if (!isEnabled() || lanes.isHalted()) {
      return !lanes.isHalted();
    }
    capacity.addThrottled(1);
    slot.releaseConnection();
    try {
      lanes.awaitHalt(reserve());
      return !lanes.isHalted();
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    } finally {
      slot.acquireConnection();
      capacity.addThrottled(-1);
    }
  }

  private synchronized Duration reserve() {
    long now = nanoTime.getAsLong();
    long delay = Math.max(0, nextStart - now);
    nextStart = now + delay + intervalNanos;
    return Duration.ofNanos(delay);
  }
}
