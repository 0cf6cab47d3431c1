package dev.lanekeeper.worker.process;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.worker.effect.EffectListener;
import dev.lanekeeper.worker.failure.FailureClassifier;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.store.Fate;
import dev.lanekeeper.worker.store.GroupKey;
import dev.lanekeeper.worker.store.GroupState;
import dev.lanekeeper.worker.store.Reason;
import java.util.Optional;

/** Observes the processing of messages, for metrics and logs. Implementations are thread-safe. */
public interface ProcessListener extends EffectListener {

  /**
   * A message's fate is committed.
   *
   * @param attempt the number of the attempt, from 1; 0 if no handler was started
   */
  default void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {}

  /**
   * A message became the head of a parked group, or a dead letter, and that is committed.
   *
   * @param attempts how often the handler was started
   * @param error what is wrong, with the handler's own words in the first line
   */
  default void givenUp(RawMessage raw, Fate fate, Reason reason, int attempts, String error) {}

  /** An attempt failed, in the handler or in the transaction around it. */
  default void failed(FailureClassifier.Kind kind, Throwable cause) {}

  /**
   * One of the worker's own statements failed with a permanent error. The message is retried, but
   * an operator must fix the cause. Called once for each message.
   */
  default void undecided(Throwable cause) {}

  /** The transaction of a message lost its connection while the database answers. */
  default void connectionLost(RawMessage raw, Throwable cause) {}

  /** A group's state changed, and the change is committed. */
  default void groupChanged(
      GroupKey key, GroupState from, GroupState to, Optional<String> reason) {}

  /** A group has reached its limit of held messages, so later ones stay in the broker. */
  default void groupFull(GroupKey key) {}

  /**
   * A message that is recorded came again in another copy: its producer sent it twice, or uses one
   * id for several equal events.
   */
  default void resent(Message message) {}

  /** Called after an overtaken message was applied, or has parked its group. */
  default void reordered(Message message, String explanation) {}

  /** Returns the handler failed with the stored result of a duplicate. */
  default void repeatedFailed(Message message, Throwable cause) {}

  /**
   * Several messages shared a transaction.
   *
   * @param committed whether they are applied; otherwise each is tried alone
   */
  default void shared(boolean committed) {}

  /**
   * Called once for an attempt whose handler runs for too long.
   *
   * @param stack has the handler's stack trace
   */
  default void handlerHangs(RawMessage raw, Throwable stack) {}

  /** Called when this number of messages was deferred. */
  default void deferred(int messages) {}

  /** Called when messages block their queue because they cannot be deferred. */
  default void deferralRefused(GroupKey key, String reason) {}
}
