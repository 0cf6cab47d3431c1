package dev.lanekeeper.core.receive;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/** Measures how much a kind of call to the proxy is delayed at present. Thread-safe. */
final class RoundTrips {
  /** Distance explains no longer round trip. A link may be congested from its first call on. */
  private static final Duration MAX_DISTANCE = Duration.ofMillis(500);

  private final LongSupplier nanoTime;
  private final Deque<Long> openSince = new ArrayDeque<>();
  private long lastNanos;
  private long shortestNanos = MAX_DISTANCE.toNanos();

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
    shortestNanos = Math.min(shortestNanos, lastNanos);
  }

  /** Returns by how much the last call, or an open one, has exceeded the shortest call. */
  synchronized Duration delay() {
    long openNanos = openSince.isEmpty() ? 0 : nanoTime.getAsLong() - openSince.getFirst();
    return Duration.ofNanos(Math.max(0, Math.max(lastNanos, openNanos) - shortestNanos));
  }
}
