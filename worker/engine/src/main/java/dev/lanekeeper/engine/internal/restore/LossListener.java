package dev.lanekeeper.engine.internal.restore;

import dev.lanekeeper.engine.internal.store.consumer.CommitLoss;

/**
 * Notified when the database has lost commits, for example in a restore, and when the loss is
 * repaired. A <em>rewind</em> repairs it by resetting the consumer group's offsets, so that the
 * messages are redelivered. Implementations are thread-safe.
 */
public interface LossListener {

  /** Called once for each loss, whichever worker has found it. */
  void lost(CommitLoss loss);

  /** Called when the loss was repaired by a rewind or accepted by an operator. */
  void resolved();

  /** Called when this worker has found that the topic was created again on a broker. */
  void recreated(String topic, String broker);

  /** Called when this worker has rewound the consumer group. */
  void rewound(long messages);

  /** Called after each failed attempt of an automatic rewind. */
  void rewindFailed(Exception cause);

  /** Called once if an automatic rewind is impossible, because the broker has deleted messages. */
  void rewindImpossible(long deleted);
}
