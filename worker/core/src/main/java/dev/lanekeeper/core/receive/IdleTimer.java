package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.StallDetector;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Measures how long the broker has had no message for this worker. The broker locks a queue while
 * it has unacknowledged messages, and a long poll that is already open may not notice the
 * unlocking. The timer therefore starts only with the first receive call after a message was last
 * received, acknowledged or returned. It does not run after a failure, or while a queue may be
 * locked. It starts again after the process has stalled. Thread-safe.
 */
public final class IdleTimer {
  private final Duration invisibleTime;
  private final LongSupplier nanoTime;
  private final StallDetector stalls;
  private long lockedUntil;
  private boolean hasReceived;
  private OptionalLong idleSince = OptionalLong.empty();

  /**
   * Creates a timer that is not running.
   *
   * @param invisibleTime how long a message that is not acknowledged locks its queue
   */
  public IdleTimer(Duration invisibleTime, LongSupplier nanoTime) {
    this.invisibleTime = invisibleTime;
    this.nanoTime = nanoTime;
    this.stalls = new StallDetector(nanoTime);
    this.lockedUntil = nanoTime.getAsLong();
  }

  /**
   * Returns whether the timer has run for the duration. Call this every {@link
   * StallDetector#CHECK_INTERVAL}.
   */
  public synchronized boolean isIdleFor(Duration duration) {
    if (stalls.hasStalled()) {
      idleSince = OptionalLong.empty();
    }
    return hasReceived
        && idleSince.isPresent()
        && nanoTime.getAsLong() - idleSince.getAsLong() > duration.toNanos();
  }

  synchronized void receiveStarted() {
    long now = nanoTime.getAsLong();
    if (idleSince.isEmpty() && now - lockedUntil >= 0) {
      idleSince = OptionalLong.of(now);
    }
  }

  /** Stops the timer, because a queue with messages may deliver nothing for the given duration. */
  public synchronized void queueMayBeLocked(Duration duration) {
    idleSince = OptionalLong.empty();
    long until = nanoTime.getAsLong() + duration.toNanos();
    if (until - lockedUntil > 0) {
      lockedUntil = until;
    }
  }

  synchronized void received(int messages) {
    hasReceived = true;
    if (messages > 0) {
      queueMayBeLocked(Duration.ZERO);
    }
  }

  void acknowledged(Acknowledgement result) {
    queueMayBeLocked(result == Acknowledgement.REFUSED ? invisibleTime : Duration.ZERO);
  }

  void handBackEnded(boolean accepted) {
    queueMayBeLocked(accepted ? Duration.ZERO : invisibleTime);
  }

  /**
   * Assumes that a queue is locked, because the broker may have sent messages in a response that
   * was lost.
   */
  void receiveFailed() {
    queueMayBeLocked(invisibleTime);
  }
}
