package dev.lanekeeper.engine.internal.process;

import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Lets only one message at a time run whose last attempt never ended, so that another crash is
 * counted against the message that caused it. All consumers of an engine share it, because they
 * crash together. Correctness does not depend on it. Thread-safe.
 */
public final class SuspectSlot {

  private final AtomicReference<@Nullable Attempt> running = new AtomicReference<>();

  /** Returns false if another suspect is running. */
  boolean tryEnter(Attempt attempt) {
    return running.compareAndSet(null, attempt);
  }

  /** Frees the slot, if this attempt has it. */
  void leave(Attempt attempt) {
    running.compareAndSet(attempt, null);
  }
}
