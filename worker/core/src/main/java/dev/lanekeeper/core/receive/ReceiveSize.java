package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.config.Mode;
import java.time.Duration;
import java.util.OptionalInt;

/**
 * The number of messages that a series of receive calls requests. Unless it is fixed, it doubles
 * after a full receive that took at most a second, and halves after a slower receive
 * (ops/adr/0011). Thread-safe.
 *
 * <p>Simple mode starts at one and measures the processing, so that a worker with slow handlers
 * leaves messages to other workers. Push mode measures the link, so that the responses of all
 * queues fit through a slow link before their deadline. It starts at the maximum, because the
 * series of all queues take turns at a single busy queue, where each would have to grow by itself.
 */
final class ReceiveSize {

  private static final Duration SLOW_RECEIVE_TIME = Duration.ofSeconds(1);

  private final int minSize;
  private final int maxSize;
  private int size;
  private int largestQuickReceive;

  /**
   * @param fixed the configured size, from 1 to 32; empty for an adaptive size
   */
  ReceiveSize(OptionalInt fixed) {
    this.minSize = fixed.orElse(1);
    this.maxSize = fixed.orElse(Mode.SIMPLE.defaultReceiveSize());
    this.size = minSize;
  }

  /** Returns a size that starts at its maximum, and adapts like any other from there. */
  static ReceiveSize startingLarge(OptionalInt fixed) {
    ReceiveSize large = new ReceiveSize(fixed);
    large.size = large.maxSize;
    return large;
  }

  /** Returns the size of the next request, given its share of the handlers' demand. */
  synchronized int next(int demand) {
    return Math.min(maxSize, Math.max(size, demand));
  }

  /** Adapts the size to the messages and the duration of the last receive. */
  synchronized void finished(int messages, Duration duration) {
    if (duration.compareTo(SLOW_RECEIVE_TIME) > 0) {
      size = Math.max(minSize, size / 2);
    } else {
      largestQuickReceive = Math.max(largestQuickReceive, messages);
      if (messages >= size) {
        size = Math.min(maxSize, size * 2);
      }
    }
  }

  /**
   * Adapts the size to a call that has failed. A failure within the long poll shows nothing about
   * the link. Each missed deadline costs a delivery, so sizes that never arrived quickly are
   * skipped.
   */
  synchronized void failed(Duration duration) {
    if (duration.compareTo(ReceiveSettings.LONG_POLL) > 0) {
      size = Math.max(minSize, Math.min(size / 2, largestQuickReceive));
    }
  }
}
