package dev.lanekeeper.worker.loss;

/** What workers do when the database has lost commits. */
public enum OnLostCommits {
  /** Pause the consumer group until an operator decides. */
  PAUSE,
  /** Pause, rewind to the checkpoints, and continue. */
  REWIND
}
