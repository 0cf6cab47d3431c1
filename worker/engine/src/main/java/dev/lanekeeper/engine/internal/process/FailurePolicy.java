package dev.lanekeeper.engine.internal.process;

import dev.lanekeeper.engine.internal.store.IncomingMessage;
import dev.lanekeeper.engine.internal.store.MessageGroup;
import dev.lanekeeper.engine.internal.store.Reason;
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
   * Settles a message that conflicts with an already stored message, which stays unchanged. The new
   * message need not be the next of its group.
   */
  Outcome.Settled conflict(
      Handle handle, IncomingMessage message, MessageGroup group, String difference);
}
