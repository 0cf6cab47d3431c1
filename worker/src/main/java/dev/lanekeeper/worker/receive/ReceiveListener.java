package dev.lanekeeper.worker.receive;

import java.time.Duration;

/** Is told what passes between the worker and the broker. Implementations are thread-safe. */
public interface ReceiveListener {
  /** Called before each receive call. */
  default void receiveStarted() {}

  /** Called when a queue may deliver nothing for this long, although it has messages. */
  default void queueMayBeLocked(Duration duration) {}

  /** A receive came back, with so many messages; none is a sign of life too. */
  default void received(int messages) {}

  /** A message was acknowledged, or could not be. */
  default void acknowledged(Acknowledgement answer) {}

  /** A lease was extended; {@code accepted} is false when the broker did not do it. */
  default void extended(boolean accepted) {}

  /** A lease ran out while its message was in hand: somebody else may have the message. */
  default void leaseLost() {}

  /** A message went back to the broker unsettled. */
  default void handedBack() {}

  default void receiveFailed(Throwable failure) {}
}
