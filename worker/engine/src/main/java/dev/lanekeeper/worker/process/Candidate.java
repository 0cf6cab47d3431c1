package dev.lanekeeper.worker.process;

import dev.lanekeeper.worker.fault.Step;
import dev.lanekeeper.worker.message.UndecodableMessageException;
import dev.lanekeeper.worker.store.AttemptCounter;
import dev.lanekeeper.worker.store.IncomingMessage;
import dev.lanekeeper.worker.store.MessageGroup;
import dev.lanekeeper.worker.store.Reason;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * A message that may be next in its group. Implementations contain what differs between delivered
 * messages, held messages and dead letters. Methods with a handle run in a transaction that has
 * locked the group's row.
 */
interface Candidate {

  IncomingMessage incoming();

  /** Returns why the message cannot be decoded, if it cannot. */
  default Optional<UndecodableMessageException> problem() {
    return incoming().decoded().problem();
  }

  AttemptCounter attempts();

  /** Returns whether the first failure is final, because an operator waits for the result. */
  default boolean getsOneAttempt() {
    return false;
  }

  /** Returns the step after the commit at which tests can inject a fault. */
  default Step settledStep() {
    return Step.COMMITTED;
  }

  /**
   * Settles the message (records its fate, such as duplicate or held) or skips it, if it is not
   * next in its group.
   *
   * @return empty if it is next: its handler may run in this transaction
   */
  Optional<Outcome> settleUnlessNext(Handle handle, MessageGroup group);

  /** Records the message as applied, and advances its group. */
  Outcome apply(Handle handle, MessageGroup group, int attempt);

  /**
   * Settles the message without applying it.
   *
   * @param attempts how often its handler was started
   * @param error the error text for operators
   */
  Outcome giveUp(Handle handle, MessageGroup group, Reason reason, int attempts, String error);
}
