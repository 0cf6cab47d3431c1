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
 * A message that may be next in its group. It comes from the broker, from the held messages or from
 * the dead letters. {@link AttemptRunner} treats all alike; this is what differs. Methods with a
 * handle run in a transaction that has locked the group's row.
 */
interface Candidate {

  IncomingMessage incoming();

  /** Why it can never be applied. */
  default Optional<UndecodableMessageException> problem() {
    return incoming().decoded().problem();
  }

  /** Where its attempts are counted. */
  AttemptCounter attempts();

  /** Whether a failure ends it, because an operator is waiting for the result. */
  default boolean getsOneAttempt() {
    return false;
  }

  /** The step that is passed once it is settled. */
  default Step settledStep() {
    return Step.COMMITTED;
  }

  /**
   * Settles a message that is not next, or leaves it alone.
   *
   * @return empty if it is next: its handler may run in this transaction
   */
  Optional<Outcome> settleUnlessNext(Handle handle, MessageGroup group);

  /** Writes that it is applied, and moves its group on. */
  Outcome apply(Handle handle, MessageGroup group, int attempt);

  /**
   * Settles it without its effect.
   *
   * @param attempts how often its handler was started
   * @param error what is wrong, for people
   */
  Outcome giveUp(Handle handle, MessageGroup group, Reason reason, int attempts, String error);
}
