package dev.lanekeeper.core.store.consumer;

import java.util.Locale;

/** The state of a worker, as stored in the database. */
public enum WorkerState {
  RECEIVING,
  PAUSED,
  /** The worker stopped cleanly. */
  STOPPED,
  /** The worker disappeared, and other workers have taken over its messages. */
  LOST;

  private final String label = name().toLowerCase(Locale.ROOT);

  /** Returns the value stored in the database. */
  public String label() {
    return label;
  }

  static WorkerState of(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }
}
