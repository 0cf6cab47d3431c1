package dev.lanekeeper.core.process;

import dev.lanekeeper.core.store.held.HeldRow;
import java.util.function.Consumer;
import org.jdbi.v3.core.Handle;

/** Where a message is taken from for its next attempt. Immutable. */
public sealed interface Source {

  /**
   * The broker has delivered the message. Its {@link MessageLease} shows whether it is deferred.
   */
  record Broker() implements Source {}

  /** The message has a row among the held messages and dead letters. */
  sealed interface Stored extends Source {
    HeldRow row();
  }

  /** A worker drains a group that is no longer blocked, with the usual retries. */
  record Held(HeldRow row) implements Stored {}

  /** An operator gives the next message of a parked group one attempt. */
  record Redrive(HeldRow row) implements Stored {}

  /**
   * An operator gives a dead letter one attempt. It is applied out of order, because its group has
   * continued.
   *
   * @param onApplied runs in the transaction that applies the message
   */
  record DeadLetter(HeldRow row, Consumer<Handle> onApplied) implements Stored {}

  /** Returns whether the message gets no retries, because an operator waits for the result. */
  default boolean getsOneAttempt() {
    return this instanceof Redrive || this instanceof DeadLetter;
  }
}
