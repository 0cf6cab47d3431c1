package dev.lanekeeper.core.lane;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

/**
 * Estimates for how long it is better to wait for a running batch than to defer its messages. On an
 * overloaded machine everything is slow, and deferring would only add to the load. Not thread-safe.
 */
final class DeferralCost {

  /** About the time that it takes to store a message as deferred, and to remove it again. */
  private static final Duration PER_MESSAGE = Duration.ofNanos(500_000);

  /** Stored messages are also claimed, looked up and removed. */
  private static final int TOTAL_PER_STORE = 4;

  private static final Duration MAX_MEASURED = Duration.ofSeconds(2);

  /** Without this limit, a high estimate would prevent the store that corrects it. */
  private static final Duration VALIDITY = Duration.ofSeconds(10);

  private long measuredAt;
  private Duration last = Duration.ZERO;
  private Duration measured = Duration.ZERO;

  /** Records the duration of a store. A single slow one changes nothing. */
  void add(Duration store, long now) {
    measuredAt = now;
    Duration total = store.multipliedBy(TOTAL_PER_STORE);
    measured = Collections.min(List.of(total, last, MAX_MEASURED));
    last = total;
  }

  /**
   * Returns the estimate.
   *
   * @param load the messages in all running transactions, which slow each other down
   */
  Duration of(int load, long now) {
    long recent = now - measuredAt < VALIDITY.toNanos() ? measured.toNanos() : 0;
    return Duration.ofNanos(Math.max(PER_MESSAGE.toNanos() * load, recent));
  }
}
