package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.broker.ClassifiedException;
import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.send.EventMessage;
import dev.lanekeeper.common.send.MessageSender;
import dev.lanekeeper.core.receive.LocalReceiver;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;

/**
 * Passes a topic's messages to the engine's own consumers instead of a broker. A message is
 * confirmed once each of them has it in its database, so the outbox takes the place of the queue.
 * Thread-safe.
 */
record LocalSender(List<EngineConsumer> consumers) implements MessageSender {
  @Override
  public CompletableFuture<Receipt.Stored> send(EventMessage message) {
    List<LocalReceiver> receivers = new ArrayList<>();
    for (EngineConsumer consumer : consumers) {
      receivers.add(
          consumer
              .worker()
              .map(worker -> (LocalReceiver) worker.receiver())
              .filter(LocalReceiver::takesMessages)
              .orElseThrow(() -> notReceiving("consumer group " + consumer.label())));
    }
    String messageId = UUID.randomUUID().toString();
    CompletableFuture<Boolean> isDurable = CompletableFuture.completedFuture(true);
    for (LocalReceiver receiver : receivers) {
      isDurable = isDurable.thenCombine(deliver(receiver, message, messageId), Boolean::logicalAnd);
    }
    return isDurable.thenApply(isConfirmed -> {
      if (!isConfirmed) {
        throw notReceiving("a consumer");
      }
      return new Receipt.Stored(messageId, -1, -1);
    });
  }

  private static CompletableFuture<Boolean> deliver(
      LocalReceiver receiver, EventMessage message, String messageId) {
    try {
      return receiver.deliver(message, messageId);
    } catch (RejectedExecutionException stopped) {
      return CompletableFuture.completedFuture(false);
    }
  }

  private static ClassifiedException notReceiving(String subject) {
    return new ClassifiedException(
        ClientFailure.NO_QUEUE,
        "local delivery waits, because " + subject + " is not receiving",
        null);
  }
}
