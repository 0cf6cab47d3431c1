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

/** Is told what happens to messages, for metrics and logs. Implementations are thread-safe. */
public interface ProcessListener extends EffectListener {

  /**
   * A message's fate is committed.
   *
   * @param attempt of which it is the outcome, from 1; 0 if no handler was started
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
   * The database refused a decision for a reason that does not pass by itself. It is tried again,
   * but somebody has to repair it. Told once for each message.
   */
  default void undecided(Throwable cause) {}

  /** The transaction of a message lost its connection while the database answers. */
  default void connectionLost(RawMessage raw, Throwable cause) {}

  /** A group's state changed, and the change is committed. */
  default void groupChanged(
      GroupKey key, GroupState from, GroupState to, Optional<String> reason) {}

  /** A group holds as many messages as it may: later ones stay with the broker. */
  default void groupFull(GroupKey key) {}

  /**
   * A message that is recorded came again in another copy: its producer sent it twice, or uses one
   * id for several equal events.
   */
  default void resent(Message message) {}

  /** The handler failed with the stored result of a duplicate. */
  default void notGivenBack(Message message, Throwable cause) {}

  /**
   * Several messages shared a transaction.
   *
   * @param committed whether they are applied; otherwise each is tried alone
   */
  default void shared(boolean committed) {}
}
