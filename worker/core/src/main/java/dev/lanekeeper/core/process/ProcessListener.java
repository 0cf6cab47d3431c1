package dev.lanekeeper.core.process;

import dev.lanekeeper.api.Message;
import dev.lanekeeper.core.message.DecodedMessage;
import dev.lanekeeper.core.message.RawMessage;
import dev.lanekeeper.core.process.effect.EffectOutcome;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.store.GroupKey;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.core.store.held.Reason;
import dev.lanekeeper.core.store.inbox.Fate;
import java.time.Duration;
import java.util.Optional;

/** Observes the processing of messages, for metrics and logs. Implementations are thread-safe. */
public interface ProcessListener {

  /** Called with the outcome of a handler's call to an external service. */
  default void effect(Message message, EffectOutcome outcome) {}

  /**
   * Called when a call that must not be repeated has timed out, but its handler claims no effect.
   */
  default void effectDoubtful(Message message, Throwable claim) {}

  default void handlerStarted() {}

  /** Called when a handler returns or throws. */
  default void handlerEnded(Duration duration) {}

  /**
   * Called after a message's fate was committed.
   *
   * @param attempt the number of the attempt, from 1; 0 if no handler was started
   */
  default void settled(RawMessage raw, int attempt, Outcome.Settled outcome) {}

  /**
   * Called after a message was committed as the held message that blocks a parked group, or as a
   * dead letter.
   *
   * @param attempts how often the handler was started
   * @param error the error text, with the handler's exception message in the first line
   */
  default void givenUp(
      DecodedMessage message, Fate fate, Reason reason, int attempts, String error) {}

  /** Called when an attempt failed, in the handler or in the transaction around it. */
  default void failed(FailureClassifier.Kind kind, Throwable cause) {}

  /**
   * Called when a handler fails for a message that has failed several times in a row without using
   * an attempt, unless an outage is reported.
   */
  default void keepsFailing(DecodedMessage message, int failures, Throwable cause) {}

  /**
   * Called when one of the worker's own statements failed with a permanent error. The message is
   * retried, but an operator must fix the cause. Called once for each message.
   */
  default void internalStatementFailed(Throwable cause) {}

  /** Called when a message's transaction lost its connection although the database is available. */
  default void connectionLost(DecodedMessage message, Throwable cause) {}

  /** Called after a change of a group's state was committed. */
  default void groupChanged(
      GroupKey key, GroupState from, GroupState to, Optional<String> reason) {}

  /**
   * Called when a group has reached its limit of held messages, so later ones stay in the broker.
   */
  default void groupFull(GroupKey key) {}

  /**
   * Called when a duplicate arrives with a new RocketMQ message id. The producer either sent the
   * event twice, or uses one event id for several identical events.
   */
  default void resent(Message message) {}

  /** Called instead of {@link #resent} if the content differs, and only ids are compared. */
  default void duplicateDiffers(Message message, String difference) {}

  /**
   * Called after an overtaken message was applied or its group was parked. A message is overtaken
   * if a later message of its group was applied first.
   */
  default void reordered(Message message, String explanation) {}

  /**
   * Called when the handler's {@code repeated} callback throws. That callback receives the stored
   * result when a duplicate arrives.
   */
  default void duplicateCallbackFailed(Message message, Throwable cause) {}

  /**
   * Called after several messages shared a transaction.
   *
   * @param committed whether they were applied or held; otherwise they are retried
   */
  default void shared(boolean committed) {}

  /**
   * Called once for an attempt whose handler runs for too long.
   *
   * @param stack an exception with the handler's stack trace
   */
  default void handlerHangs(DecodedMessage message, Throwable stack) {}

  /**
   * Called when a handler keeps waiting for the database, probably for a lock.
   *
   * @param cause the database's error, or an exception with the handler's stack trace
   */
  default void waitsForLock(DecodedMessage message, Throwable cause) {}

  /** Called after messages were deferred, with their count. */
  default void deferred(int messages) {}

  /** Called when messages block their queue because they cannot be deferred. */
  default void deferralRefused(GroupKey key, String reason) {}
}
