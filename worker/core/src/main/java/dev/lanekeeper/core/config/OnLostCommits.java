package dev.lanekeeper.core.config;

/** What workers do when the database has lost commits. */
public enum OnLostCommits {
  /** Pause the consumer group until an operator decides. */
  PAUSE,
  /** Pause, reset the offsets so that the lost messages are redelivered, and continue. */
  REWIND
}
