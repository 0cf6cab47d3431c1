package dev.lanekeeper.core.process;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one message at a time run whose last attempt never ended, so that another crash is
 * counted against the message that caused it. All consumers of an engine share it, because they
 * crash together. Correctness does not depend on it. Thread-safe.
 */
public final class SuspectSlot {
  /** A suspect that runs longer loses the slot, so that a hanging one cannot block the others. */
  static final Duration MAX_ISOLATION = Duration.ofSeconds(30);

  static final Duration RECHECK_INTERVAL = Duration.ofMillis(50);

  private final LongSupplier nanoTime;
  private @Nullable Object running;
  private long enteredAt;

  public SuspectSlot(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /** Returns false if another suspect is running in isolation. */
  synchronized boolean tryEnter(Object attempt) {
    long now = nanoTime.getAsLong();
    if (running != null && now - enteredAt < MAX_ISOLATION.toNanos()) {
      return false;
    }
    running = attempt;
    enteredAt = now;
    return true;
  }

  /** Waits for the slot. An interrupt ends the wait without it. */
  synchronized void enter(Object attempt) {
    try {
      while (!tryEnter(attempt)) {
        wait(RECHECK_INTERVAL.toMillis());
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  /** Frees the slot, if this attempt has it. */
  synchronized void leave(Object attempt) {
    if (attempt.equals(running)) {
      running = null;
    }
  }
}
