package dev.lanekeeper.worker.loss;

import dev.lanekeeper.worker.consumer.CommitLoss;

/** Observes lost commits and their repair. Implementations are thread-safe. */
public interface LossListener {

  /** Called once for each loss, whichever worker has found it. */
  void lost(CommitLoss loss);

  /** Called when the loss was rewound or accepted. */
  void resolved();

  /** Called when this worker has rewound the consumer group. */
  void rewound(long messages);

  /** Called after each failed attempt of an automatic rewind. */
  void rewindFailed(Exception cause);
}
