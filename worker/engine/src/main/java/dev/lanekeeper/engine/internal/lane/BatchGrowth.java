package dev.lanekeeper.engine.internal.lane;

import dev.lanekeeper.engine.internal.process.BatchLimits;
import dev.lanekeeper.engine.internal.process.Outcome;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Lets batches exceed their usual size while that only saves work: the handler is quick and
 * succeeds, and every thread can have a batch of that size. Shrinks them while the handler often
 * fails, so that less work is rolled back. Thread-safe.
 */
final class BatchGrowth {
  /** The time that the handlers of a grown batch should take at most. */
  private static final Duration MAX_HANDLER_TIME = Duration.ofMillis(500);

  /**
   * A transaction costs about as much as this many messages that are rolled back. The sum of both
   * costs is lowest at the size that makes them equal.
   */
  private static final int MESSAGES_PER_TRANSACTION_COST = 10;

  private static final int MIN_CEILING = 32;

  private final BatchLimits limits;
  private final int handlers;
  private final AtomicInteger received = new AtomicInteger();
  private volatile int size;

  /** The limit that follows from recent failures. */
  private volatile int ceiling;

  BatchGrowth(BatchLimits limits, int handlers) {
    this.limits = limits;
    this.handlers = handlers;
    this.size = limits.usual();
    this.ceiling = limits.largest();
  }

  /** Adjusts the number of messages in all unfinished receives. */
  void addReceived(int change) {
    received.addAndGet(change);
  }

  /** Returns the most messages of the next batch. */
  int limit() {
    int grown = Math.min(size, received.get() / handlers);
    return Math.min(ceiling, Math.max(limits.usual(), grown));
  }

  /** Records the end of a turn with the given number of messages. */
  synchronized void ended(int messages, Duration handlerTime, Outcome outcome) {
    adjustCeiling(messages, handlerTime, outcome);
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

  private synchronized void adjustCeiling(int messages, Duration handlerTime, Outcome outcome) {
    // A batch that is split before its handler runs has written little.
    boolean isSplit = outcome instanceof Outcome.Split;
    if (messages >= MIN_CEILING && !(isSplit && handlerTime.isZero())) {
      int change = isSplit ? -messages / MESSAGES_PER_TRANSACTION_COST : 1;
      ceiling = Math.min(limits.largest(), Math.max(MIN_CEILING, ceiling + change));
    }
  }
}
