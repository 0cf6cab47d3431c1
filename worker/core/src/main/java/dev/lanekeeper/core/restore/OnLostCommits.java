package dev.lanekeeper.core.restore;

import dev.lanekeeper.core.store.consumer.LossCause;
import dev.lanekeeper.core.store.consumer.Mode;

/** What workers do when the database has lost commits. */
public enum OnLostCommits {
  /** Pause the consumer group until an operator decides. */
  PAUSE,
  /** Pause, reset the offsets so that the lost messages are redelivered, and continue. */
  REWIND;

  /**
   * Returns whether workers try a rewind by themselves. Pull mode shares its consumer group with
   * the listener that it has replaced, and a rewind would repeat what that listener has applied
   * since. A rewind to the checkpoints may not reach a dead letter.
   */
  public boolean rewinds(LossCause cause, Mode mode) {
    return this == REWIND
        && cause != LossCause.DEAD_LETTERS
        && (cause.isCertain() || !mode.ownsQueues());
  }
}
