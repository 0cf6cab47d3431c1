package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.message.RawMessage;

/** Observes the worker's calls to the broker. Implementations are thread-safe. */
public interface ReceiveListener {
  /** Called before each receive call. */
  default void receiveStarted() {}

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

  /** Called when the worker begins to keep a shipment, with its first message. */
  default void keeping(RawMessage first, ReturnReason reason) {}

  default void receiveFailed(Throwable failure) {}
}
