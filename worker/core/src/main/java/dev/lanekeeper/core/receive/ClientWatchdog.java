package dev.lanekeeper.core.receive;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Measures how long receive calls have been open without one of them returning. Time without an
 * open call does not count, as when handlers are busy or receiving is paused. Thread-safe.
 */
final class ClientWatchdog {
  private final LongSupplier nanoTime;
  private boolean awaitingResponse;
  private long since;

  ClientWatchdog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  synchronized void receiveStarted() {
    if (!awaitingResponse) {
      awaitingResponse = true;
      since = nanoTime.getAsLong();
    }
  }

  /**
   * Resets the measured time. Called when a receive call returns, or when the open calls are
   * abandoned.
   */
  synchronized void receiveEnded() {
    awaitingResponse = false;
  }

  synchronized Duration silentFor() {
    return awaitingResponse ? Duration.ofNanos(nanoTime.getAsLong() - since) : Duration.ZERO;
  }
}
