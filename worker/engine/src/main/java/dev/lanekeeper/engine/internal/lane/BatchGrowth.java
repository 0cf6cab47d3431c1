package dev.lanekeeper.engine.internal.lane;

import dev.lanekeeper.engine.internal.process.BatchLimits;
import dev.lanekeeper.engine.internal.process.Outcome;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets batches exceed their usual size while that only saves work: the handler is quick and
 * succeeds, and every thread can have a batch of that size. Thread-safe.
 */
final class BatchGrowth {
  /** The time that the handlers of a grown batch should take at most. */
  private static final Duration MAX_HANDLER_TIME = Duration.ofMillis(500);

  private final BatchLimits limits;
  private final int handlers;
  private final AtomicInteger received = new AtomicInteger();
  private volatile int size;

  BatchGrowth(BatchLimits limits, int handlers) {
    this.limits = limits;
    this.handlers = handlers;
    this.size = limits.usual();
  }

  /** Adjusts the number of messages in all unfinished receives. */
  void addReceived(int change) {
    received.addAndGet(change);
  }

  /** Returns the most messages of the next batch. */
  int limit() {
    return Math.max(limits.usual(), Math.min(size, received.get() / handlers));
  }

  /** Records the end of a turn with the given number of messages. */
  synchronized void ended(int messages, Duration handlerTime, Outcome outcome) {
    if (outcome instanceof Outcome.Split) {
      size = limits.usual();
    } else if (messages >= limits.usual()) {
      long affordable = MAX_HANDLER_TIME.toNanos() * messages / Math.max(1, handlerTime.toNanos());
      // Slow growth keeps batches small if they often fail.
      size =
          (int)
              Math.min(affordable, Math.min(limits.largest(), Math.max(size, limits.usual()) + 1));
    }
  }
}
