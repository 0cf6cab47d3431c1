package dev.lanekeeper.worker.process;

import dev.lanekeeper.worker.store.IncomingMessage;
import dev.lanekeeper.worker.store.MessageGroup;
import dev.lanekeeper.worker.store.Reason;
import org.jdbi.v3.core.Handle;

/**
 * Settles messages that cannot be applied, by storing them as held messages or dead letters. A
 * policy runs after the handler's rollback, in a new transaction that has locked the group's row.
 */
interface FailurePolicy {

  /**
   * Settles the next message of a group without applying it.
   *
   * @param attempts how often the handler was started
   * @param error the error text for operators
   */
  Outcome.Settled settle(
      Handle handle,
      IncomingMessage message,
      MessageGroup group,
      Reason reason,
      int attempts,
      String error);

  /**
   * Settles a message that conflicts with a recorded one. The message need not be next, and the
   * recorded one stays unchanged.
   */
  Outcome.Settled conflict(
      Handle handle, IncomingMessage message, MessageGroup group, String difference);
}
