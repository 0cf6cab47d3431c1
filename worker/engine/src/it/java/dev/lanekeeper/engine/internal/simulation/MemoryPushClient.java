package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.shaded.com.google.common.util.concurrent.Uninterruptibles;

/** A PushConsumer of the {@link MemoryBroker}, with the default invisible time. Thread-safe. */
final class MemoryPushClient implements PushClient {
  private final BlockingQueue<Integer> idleQueues = new LinkedBlockingQueue<>();
  private final MemoryBroker broker;
  private final MemoryClient connection;
  private final ReceiveBudget budget;
  private final Listener listener;
  private volatile boolean isClosing;

  MemoryPushClient(
      MemoryBroker broker, MemoryClient connection, ReceiveBudget budget, Listener listener) {
    this.broker = broker;
    this.connection = connection;
    this.budget = budget;
    this.listener = listener;
  }

  @Override
  public void connect() {
    IntStream.range(0, broker.queues()).forEach(idleQueues::add);
  }

  /** Starts a call for each queue that has none. */
  synchronized void step() {
    if (!isClosing) {
      for (Integer queue : List.copyOf(idleQueues)) {
        listener.startReceive(queue).ifPresent(call -> receive(queue, call));
      }
    }
  }

  private void receive(Integer queue, Call call) {
    idleQueues.remove(queue);
    var _ =
        connection
            .receive(budget, call.size(), BrokerContract.LEASE)
            .whenComplete((_, failure) -> {
              if (failure != null) {
                call.failed(failure);
              }
            })
            .thenCompose(call::received)
            .whenComplete((_, _) -> idleQueues.add(queue));
  }

  @Override
  public int maxDeliveries() {
    return broker.maxDeliveries();
  }

  @Override
  public CompletableFuture<Void> acknowledgeAsync(MessageView message) {
    return connection.acknowledge(message);
  }

  @Override
  public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration time) {
    return connection.changeInvisibleTime(message, time);
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosing = true;
    }
    for (int i = 0; i < broker.queues(); i++) {
      var _ = Uninterruptibles.takeUninterruptibly(idleQueues);
    }
    listener.awaitAnswers();
  }
}
