package dev.lanekeeper.common.jdbc;

import java.time.Duration;

/** Measures for how long a pool has provided no connection, although it was asked. Thread-safe. */
final class ConnectionWaits {
  private int waiting;
  private boolean lastFailed;
  private long sinceNanos;

  synchronized void began() {
    if (isIdle()) {
      sinceNanos = System.nanoTime();
    }
    waiting++;
  }

  synchronized void ended(boolean succeeded) {
    waiting--;
    lastFailed = !succeeded;
    if (succeeded) {
      sinceNanos = System.nanoTime();
    }
  }

  synchronized Duration length() {
    return isIdle() ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - sinceNanos);
  }

  private boolean isIdle() {
    return waiting == 0 && !lastFailed;
  }
}
