package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.core.message.QueueOffset;

/**
 * Observes the state of a consumer group, for metrics and logs. Each change is reported once.
 * Implementations are thread-safe.
 */
public interface ConsumerListener {
  default void paused(ConsumerPause pause) {}

  default void resumed() {}

  /** Called when the worker has to wait for workers with other rules, or the reason changes. */
  default void rulesDiffer(Condition disagreement) {}

  /** Called when a worker that has waited may receive. */
  default void rulesAgree() {}

  /** Called when live workers begin to run different handlers. */
  default void handlersDiffer(Condition difference) {}

  /** Called when receiving waits for the deferred messages of an earlier group key or topic. */
  default void finishingDeferred(long messages) {}

  default void brokerMissing(String broker) {}

  default void brokerReturned(String broker) {}

  /** Called when a missing broker was removed from the known brokers. */
  default void brokerRetired(String broker) {}

  /** Called after each request for the topic's route, with whether it has got an answer. */
  default void routeRead(boolean isKnown) {}

  /** Called when the number of queues changes that producers write to, and no consumer reads. */
  default void queuesUnread(int count) {}

  /** Called when the database has lost commits, whichever worker has found that. */
  default void commitsLost(CommitLoss loss) {}

  /** Called when the loss was repaired by a rewind or accepted by an operator. */
  default void lossResolved() {}

  /** Called when this worker has found that the topic was created again on a broker. */
  default void topicRecreated(String broker) {}

  /**
   * Called when this worker goes back in a queue, because the broker has lost its last messages.
   */
  default void queueTruncated(QueueOffset next, long reached) {}

  /** Called when this worker has rewound the consumer group. */
  default void rewound(long messages) {}

  /** Called after each failed attempt of an automatic rewind. */
  default void rewindFailed(Exception cause) {}

  /** Called if an automatic rewind is impossible, because the broker has deleted messages. */
  default void rewindImpossible(long deleted) {}
}
