package dev.lanekeeper.worker.process;

/** The resources of a running attempt: its thread, and its permit to use a database connection. */
public interface HandlerSlot {

  /** The slot of an attempt outside the lanes, such as a redrive. */
  HandlerSlot NONE = new HandlerSlot() {};

  /** Lets another attempt use the connection while this one calls another service. */
  default void releaseConnection() {}

  /** Waits for a connection after the call. */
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
