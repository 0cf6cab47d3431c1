package dev.lanekeeper.engine.internal.simulation;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.receive.PushReceiver;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * A PushConsumer of the {@link MemoryBroker}, and the proxy that renews its leases. Thread-safe.
 */
final class MemoryPushClient implements PushClient {
  /** How long the proxy renews the leases of a client that has disappeared. */
  static final Duration CHANNEL_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration MAX_RENEWAL = Duration.ofHours(3);

  private final Set<MessageView> renewed = ConcurrentHashMap.newKeySet();
  private final Map<MessageView, Duration> failedReturns = new ConcurrentHashMap<>();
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

  /** Repeats the failed returns, and starts a call for each queue that has none. */
  synchronized void step() {
    if (connection.isReachable()) {
      for (MessageView message : List.copyOf(failedReturns.keySet())) {
        var unused = changeInvisibleTime(message, requireNonNull(failedReturns.remove(message)));
      }
    }
    while (!isClosing && idleQueues.availablePermits() > 0 && listener.startReceive()) {
      idleQueues.acquireUninterruptibly();
      var unused =
          connection
              .receive(budget, Mode.PUSH.maxBatch(), MAX_RENEWAL, PushReceiver.LONG_POLL)
              .whenComplete(
                  (batch, failure) -> {
                    if (failure == null) {
                      renewed.addAll(batch);
                    } else {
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
    return connection.acknowledge(message).thenRun(() -> renewed.remove(message));
  }

  @Override
  public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration time) {
    if (!connection.isReachable()) {
      failedReturns.put(message, time);
    }
    return connection.changeInvisibleTime(message, time).thenRun(() -> renewed.remove(message));
  }

  @Override
  public void close() {
    synchronized (this) {
      isClosing = true;
    }
    idleQueues.acquireUninterruptibly(broker.queues());
    listener.awaitAnswers();
    endRenewals(Duration.ofSeconds(1));
  }

  void kill() {
    endRenewals(CHANNEL_TIMEOUT);
  }

  private void endRenewals(Duration time) {
    renewed.forEach(message -> broker.changeInvisibleTime(message, time));
    renewed.clear();
  }
}
