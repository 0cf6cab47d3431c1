package dev.lanekeeper.worker.receive;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures how long receive calls have been open without one of them returning. Time without an
 * open call does not count, as when handlers are busy or receiving is paused. Thread-safe.
 */
final class ClientWatchdog {
  private final LongSupplier nanoTime;
  private boolean asked;
  private long since;

  ClientWatchdog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  synchronized void receiveStarted() {
    if (!asked) {
      asked = true;
      since = nanoTime.getAsLong();
    }
  }

  /** Resets the time, because a receive call returned or the open calls were abandoned. */
  synchronized void receiveEnded() {
    asked = false;
  }

  synchronized Duration silentFor() {
    return asked ? Duration.ofNanos(nanoTime.getAsLong() - since) : Duration.ZERO;
  }
}
