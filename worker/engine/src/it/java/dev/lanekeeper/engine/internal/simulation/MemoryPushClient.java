package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.core.config.Mode;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.rocketmq.client.apis.message.MessageView;

/** A PushConsumer of the {@link MemoryBroker}, with the default invisible time. Thread-safe. */
final class MemoryPushClient implements PushClient {
  private final Semaphore idleQueues = new Semaphore(0);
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
    idleQueues.release(broker.queues());
  }

  /** Starts a call for each queue that has none. */
  synchronized void step() {
    while (!isClosing && idleQueues.availablePermits() > 0 && listener.startReceive()) {
      idleQueues.acquireUninterruptibly();
      var unused =
          connection
              .receive(budget, Mode.PUSH.maxBatch(), BrokerContract.LEASE)
              .whenComplete(
                  (batch, failure) -> {
                    if (failure != null) {
                      listener.receiveFailed(failure);
                    }
                  })
              .thenCompose(listener::received)
              .whenComplete((done, failure) -> idleQueues.release());
    }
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
    idleQueues.acquireUninterruptibly(broker.queues());
    listener.awaitAnswers();
  }
}
