package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.engine.internal.receive.SimpleReceiver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/** A worker's connection to the {@link MemoryBroker}, with its long polls. Thread-safe. */
final class MemoryClient {
  private final List<Poll> polls = new CopyOnWriteArrayList<>();
  private final MemoryBroker broker;
  private final BooleanSupplier isReachable;
  private final LongSupplier nanoTime;

  MemoryClient(MemoryBroker broker, BooleanSupplier isReachable, LongSupplier nanoTime) {
    this.broker = broker;
    this.isReachable = isReachable;
    this.nanoTime = nanoTime;
  }

  /** Returns a client with the asynchronous methods, which are those that the engine uses. */
  SimpleConsumer consumer() {
    return Proxies.proxy(
        SimpleConsumer.class,
        (proxy, method, arguments) ->
            switch (method.getName()) {
              case "receiveAsync" -> receive((Integer) arguments[0], (Duration) arguments[1]);
              case "ackAsync" -> call(() -> broker.acknowledge((MessageView) arguments[0]));
              case "changeInvisibleDurationAsync" ->
                  call(
                      () ->
                          broker.changeInvisibleTime(
                              (MessageView) arguments[0], (Duration) arguments[1]));
              case "close" -> {
                polls.clear();
                yield null;
              }
              default -> throw new UnsupportedOperationException(method.getName());
            });
  }

  private CompletableFuture<List<MessageView>> receive(int max, Duration invisibleTime) {
    Poll poll = new Poll(max, invisibleTime);
    polls.add(poll);
    return poll.result;
  }

  private CompletableFuture<Void> call(BooleanSupplier request) {
    return isReachable.getAsBoolean() && request.getAsBoolean()
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(new ClientException("the call has failed"));
  }

  List<Poll> openPolls() {
    polls.removeIf(poll -> poll.result.isDone());
    return List.copyOf(polls);
  }

  /** An open receive call. */
  final class Poll {
    private final CompletableFuture<List<MessageView>> result = new CompletableFuture<>();
    private final long endsAt = nanoTime.getAsLong() + SimpleReceiver.LONG_POLL.toNanos();
    private final int max;
    private final Duration invisibleTime;

    Poll(int max, Duration invisibleTime) {
      this.max = max;
      this.invisibleTime = invisibleTime;
    }

    /** Ends the call if there are messages, or if its time is over. */
    void answer() {
      if (!isReachable.getAsBoolean()) {
        result.completeExceptionally(new ClientException("the broker is down"));
        return;
      }
      List<MessageView> batch = broker.receive(max, invisibleTime);
      if (!batch.isEmpty() || nanoTime.getAsLong() >= endsAt) {
        result.complete(batch);
      }
    }
  }
}
