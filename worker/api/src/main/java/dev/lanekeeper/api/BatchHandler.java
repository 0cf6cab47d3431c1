package dev.lanekeeper.api;

import java.util.List;
import java.util.Optional;
import org.jdbi.v3.core.Handle;

/**
 * A handler that applies many messages with one call and one transaction, for example with a single
 * upsert. This is the fastest kind of handler.
 *
 * <p>A batch has the messages that are waiting, up to {@code --messages-per-transaction}. The
 * worker never waits for more, so under light load most batches have one message.
 */
@FunctionalInterface
public interface BatchHandler extends MessageHandler {

  /**
   * Applies messages. The rules of {@link MessageHandler#handle} for the transaction apply.
   *
   * <p>If this method throws, everything rolls back, and the worker calls it again with smaller
   * batches. Only a message that fails alone uses up attempts and parks its group.
   *
   * <p>Give each outgoing event an id of your own. The outbox cannot know which message has caused
   * it, so it would choose a random one.
   *
   * @param messages at least one message, and no duplicate. Those of one group are next to each
   *     other, in their order, and all earlier messages of that group are settled
   * @param handle the open transaction
   */
  void handleBatch(List<Message> messages, Handle handle) throws Exception;

  /** Passes the message to {@link #handleBatch}, as a list of one. */
  @Override
  default Optional<String> handle(Message message, Handle handle) throws Exception {
    handleBatch(List.of(message), handle);
    return Optional.empty();
  }

  /** Returns true. */
  @Override
  default boolean canShareTransactions() {
    return true;
  }
}
