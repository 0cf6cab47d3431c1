package dev.lanekeeper.engine.internal.receive;

import java.time.Duration;

/** Observes the worker's calls to the broker. Implementations are thread-safe. */
public interface ReceiveListener {
  /** Called before each receive call. */
  default void receiveStarted() {}

  /**
   * Called when the broker may keep a queue locked for the given duration, so that the queue
   * delivers nothing although it has messages.
   */
  default void queueMayBeLocked(Duration duration) {}

  /** Called when a receive call returns, with the number of messages, which may be zero. */
  default void received(int messages) {}

  /** Called with the result of acknowledging a message. */
  default void acknowledged(Acknowledgement answer) {}

  /**
   * Called after an attempt to extend a message's lease (invisible time); {@code accepted} is false
   * if it failed.
   */
  default void extended(boolean accepted) {}

  /**
   * Called when the lease of an unfinished message ended, so another worker may have received it.
   */
  default void leaseLost() {}

  /** Called when an unfinished message was returned to the broker. */
  default void handedBack() {}

  /** Called when the broker has accepted the return of a message, or the call has failed. */
  default void handBackEnded(boolean accepted) {}

  default void receiveFailed(Throwable failure) {}
}
