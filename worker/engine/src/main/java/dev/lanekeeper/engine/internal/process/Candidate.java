package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.fault.Step;
import dev.lanekeeper.engine.internal.message.UndecodableMessageException;
import dev.lanekeeper.engine.internal.store.AttemptCounter;
import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * A message that may be next in its group. There are implementations for delivered messages, held
 * messages and dead letters. Methods that take a {@link Handle} run in a transaction that has
 * locked the group's row.
 */
interface Candidate {

  IncomingMessage incoming();

  /** Returns why the message cannot be decoded, if it cannot. */
  default Optional<UndecodableMessageException> problem() {
    return incoming().decoded().problem();
  }

  AttemptCounter attempts();

  /**
   * Returns whether the message gets no retries, as in a redrive, where an operator waits for the
   * result.
   */
  default boolean getsOneAttempt() {
    return false;
  }

  /** Returns the fault injection point, for tests, that is reached after this message's commit. */
  default Step settledStep() {
    return Step.COMMITTED;
  }

  /**
   * Checks whether the message is next in its group. If not, settles it (records its fate, such as
   * duplicate or held) or skips it.
   *
   * @return the outcome, or empty if the message is next and its handler may run in this
   *     transaction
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
