package dev.lanekeeper.common.send;

import dev.lanekeeper.api.Receipt;
import java.util.concurrent.CompletableFuture;

/** Sends messages. Called by one thread. */
public interface MessageSender extends AutoCloseable {

  /**
   * Sends a message asynchronously. The future completes, in any thread, once the broker has stored
   * the message. It fails if the message was refused or the outcome is unknown.
   */
  CompletableFuture<Receipt.Stored> send(EventMessage message);

  /** Returns the maximum size of a body. */
  default int maxBodyBytes() {
    return MessageLimits.MAX_BODY_BYTES;
  }

  @Override
  default void close() {}
}
