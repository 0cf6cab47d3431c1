package dev.lanekeeper.worker.receive;

import java.time.Duration;

/** Observes the worker's calls to the broker. Implementations are thread-safe. */
public interface ReceiveListener {
  /** Called before each receive call. */
  default void receiveStarted() {}

  /** Called when a queue may deliver nothing for this long, although it has messages. */
  default void queueMayBeLocked(Duration duration) {}

  /** A receive call returned this number of messages, which may be zero. */
  default void received(int messages) {}

  /** A message was acknowledged, or could not be. */
  default void acknowledged(Acknowledgement answer) {}

  /** A lease was extended; {@code accepted} is false when the broker did not do it. */
  default void extended(boolean accepted) {}

  /** The lease of an unsettled message ended, so another worker may have received it. */
  default void leaseLost() {}

  /** A message went back to the broker unsettled. */
  default void handedBack() {}

  default void receiveFailed(Throwable failure) {}
}
