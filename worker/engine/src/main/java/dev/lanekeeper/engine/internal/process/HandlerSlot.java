package dev.lanekeeper.engine.internal.process;

/** The resources of a running attempt: its thread, and its permit to use a database connection. */
public interface HandlerSlot {

  /** The slot for attempts that do not run in a lane, as in a redrive. Its methods do nothing. */
  HandlerSlot NONE = new HandlerSlot() {};

  /** Releases the connection permit while the handler calls an external service. */
  default void releaseConnection() {}

  /** Waits for a connection permit after the external call has ended. */
  default void acquireConnection() {}

  /**
   * Lets another thread retry the message whose handler hangs, and any other messages that share
   * its transaction.
   *
   * @return false if no other thread can take them over
   */
  default boolean abandon() {
    return false;
  }
}
