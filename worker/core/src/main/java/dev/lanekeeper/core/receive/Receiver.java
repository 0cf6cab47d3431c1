package dev.lanekeeper.core.receive;

import java.time.Duration;

/**
 * Receives messages from RocketMQ, passes them through the lanes, and acknowledges each once the
 * database has the message or its result (guarantee G3 in worker/design.md). A receiver can be
 * started and stopped only once.
 */
public interface Receiver {

  /**
   * Connects and begins to receive.
   *
   * @throws dev.lanekeeper.common.ProgramException if the consumer cannot start
   */
  void start();

  /**
   * Returns whether the broker responds to receive calls, and every received message has been
   * acknowledged or returned.
   */
  boolean isReceiving();

  /**
   * Reports the state of the connection, if the client does not report each call. Called
   * periodically; does not block.
   */
  default void checkConnection() {}

  /**
   * Returns whether a paused receiver has no receive call, message or offset left, so that it
   * changes neither the database nor the broker until it resumes.
   */
  default boolean isDrained() {
    return true;
  }

  /**
   * Returns whether the receiver has messages that it would store or keep instead of returning
   * them.
   */
  default boolean hasMessagesNearLimit() {
    return false;
  }

  /** Returns whether the broker still hides a message that the receiver has returned. */
  default boolean awaitsRedelivery() {
    return false;
  }

  /**
   * Returns the unfinished messages to the broker, although their handlers may be running. The
   * inbox keeps such a handler from applying its message twice. The claim on an effect stays until
   * it expires. Does not block.
   */
  default void giveUpLeases() {}

  /** Stops receiving until {@link #resume} is called. Does not block. */
  void pause();

  /**
   * Starts receiving again after a pause. Connects first if the receiver was never started.
   *
   * @throws dev.lanekeeper.common.ProgramException when the broker cannot be reached
   */
  void resume();

  /**
   * Returns whether the broker is known to have no connection to another worker. Does not block.
   */
  default boolean isDisconnected(String workerId) {
    return false;
  }

  /** Returns whether the consumer group is known to have consumers other than workers. */
  default boolean hasOtherConsumers() {
    return false;
  }

  /**
   * Stops receiving, but keeps the queues that it has locked until {@link #stopReceiving}. Does not
   * block.
   */
  default void holdQueues() {}

  /** Stops receiving permanently. Does not block. */
  void stopReceiving();

  /**
   * Waits until all received messages are acknowledged or returned, then disconnects.
   *
   * @param work how long to wait for messages to finish before their processing is interrupted
   * @param disconnectTimeout the further time for returning interrupted messages and disconnecting
   * @return false if a message was interrupted
   */
  boolean close(Duration work, Duration disconnectTimeout);
}
