package dev.lanekeeper.engine.internal.runtime;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one thread at a time start or stop an engine. A start can wait minutes for a database, so a
 * stop cancels it instead of waiting. Thread-safe.
 */
final class StartStopLock {
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable Thread starter;
  private boolean isCancelled;

  /** Waits for other starts and stops. The caller must then call {@link #endStart}. */
  @SuppressWarnings("LockNotBeforeTry")
  void beginStart() {
    lock.lock();
    synchronized (this) {
      starter = Thread.currentThread();
      isCancelled = false;
    }
  }

  synchronized boolean isCancelled() {
    return isCancelled;
  }

  void requireNotCancelled() {
    if (isCancelled()) {
      throw new CancellationException();
    }
  }

  /** Ends a start, and undoes it if it was cancelled. */
  void endStart(Runnable undo) {
    try {
      synchronized (this) {
        starter = null;
      }
      if (isCancelled()) {
        Thread.interrupted(); // The interrupt was meant for the start, not for its caller.
        undo.run();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Cancels a running start, and runs the stop. Returns empty if the start outlasts the limit. */
  Optional<Boolean> stop(Duration limit, BooleanSupplier stop) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      while (true) {
        boolean wasStarting = cancelStart();
        try {
          if (lock.tryLock(limit.toNanos(), TimeUnit.NANOSECONDS)) {
            try {
              return Optional.of(stop.getAsBoolean());
            } finally {
              lock.unlock();
            }
          }
        } catch (InterruptedException interruption) {
          wasInterrupted = true;
        }
        if (wasStarting && cancelStart()) {
          return Optional.empty();
        }
      }
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  @SuppressWarnings("Interruption") // Synchronized, so the thread is still starting.
  private synchronized boolean cancelStart() {
    if (starter == null) {
      return false;
    }
    isCancelled = true;
    starter.interrupt();
    return true;
  }
}
