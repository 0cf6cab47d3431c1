package dev.lanekeeper.core.receive;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/** Measures how long a kind of call to the proxy takes at present. Thread-safe. */
final class RoundTrips {
  private final LongSupplier nanoTime;
  private final Deque<Long> openSince = new ArrayDeque<>();
  private long lastNanos;

  RoundTrips(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Records the start of a call, and returns it for {@link #end}. */
  synchronized long begin() {
    openSince.addLast(nanoTime.getAsLong());
    return openSince.getLast();
  }

  synchronized void end(long start) {
    openSince.remove(start);
    lastNanos = nanoTime.getAsLong() - start;
  }

  /** Returns the duration of the last call, or the age of an open one if that is longer. */
  synchronized Duration current() {
    long openNanos = openSince.isEmpty() ? 0 : nanoTime.getAsLong() - openSince.getFirst();
    return Duration.ofNanos(Math.max(lastNanos, openNanos));
  }
}
