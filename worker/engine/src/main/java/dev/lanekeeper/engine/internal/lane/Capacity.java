package dev.lanekeeper.engine.internal.lane;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Tracks the number of idle handler threads, and the total time during which at least one was idle.
 * Deferring messages unblocks their queue, which helps only if a handler is free to process further
 * messages. A {@link Batch} of received messages therefore uses this idle time, not elapsed time,
 * to decide when to defer them. Thread-safe.
 */
final class Capacity {

  private final int handlers;
  private final int connections;
  private final LongSupplier nanoTime;
  private int busyLanes;
  private int stalledLanes;
  private int externalCalls;
  private int throttled;
  private long idleNanos;
  private long updatedAt;

  Capacity(int handlers, int connections, LongSupplier nanoTime) {
    this.handlers = handlers;
    this.connections = connections;
    this.nanoTime = nanoTime;
    this.updatedAt = nanoTime.getAsLong();
  }

  /**
   * Sets the number of lanes that need a handler.
   *
   * @param busy the lanes that are running or ready
   * @param stalled the lanes that wait to retry after a failure that may be an outage
   */
  synchronized void setLanes(int busy, int stalled) {
    advanceClock();
    busyLanes = busy;
    stalledLanes = stalled;
  }

  /**
   * Adjusts the number of handlers that are calling another service and hold no database
   * connection.
   */
  synchronized void addExternalCalls(int change) {
    advanceClock();
    externalCalls += change;
  }

  /** Adjusts the number of handlers that wait for the rate limit. */
  synchronized void addThrottled(int change) {
    advanceClock();
    throttled += change;
  }

  /** Returns how many more groups could be processed now. */
  synchronized int idleHandlers() {
    boolean isLimited = throttled > 0 || busyLanes - externalCalls >= connections;
    return isLimited ? 0 : Math.max(0, handlers - busyLanes - stalledLanes);
  }

  /** Returns the total time during which at least one handler was idle. */
  synchronized Duration idleTime() {
    advanceClock();
    return Duration.ofNanos(idleNanos);
  }

  private void advanceClock() {
    long now = nanoTime.getAsLong();
    if (idleHandlers() > 0) {
      idleNanos += now - updatedAt;
    }
    updatedAt = now;
  }
}
