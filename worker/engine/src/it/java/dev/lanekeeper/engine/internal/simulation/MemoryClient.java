package dev.lanekeeper.engine.internal.simulation;

import apache.rocketmq.v2.Code;
import apache.rocketmq.v2.Status;
import dev.lanekeeper.common.broker.ClientCalls;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.jdbc.Proxies;
import dev.lanekeeper.core.admin.Backlog;
import dev.lanekeeper.core.receive.ReceiveSettings;
import dev.lanekeeper.core.receive.SimpleReceiver;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/** A worker's connection to the {@link MemoryBroker}, with its long polls. Thread-safe. */
final class MemoryClient implements Backlog {
  private final List<Poll> polls = new CopyOnWriteArrayList<>();
  private final Set<MessageView> unacknowledged = ConcurrentHashMap.newKeySet();
  volatile boolean isNameServerDown;

  private final MemoryBroker broker;
  private final BooleanSupplier isReachable;
  private final LongSupplier nanoTime;
  private volatile Optional<MemoryPushClient> push = Optional.empty();

  MemoryClient(MemoryBroker broker, BooleanSupplier isReachable, LongSupplier nanoTime) {
    this.broker = broker;
    this.isReachable = isReachable;
    this.nanoTime = nanoTime;
  }

  /** Returns a client with the asynchronous methods, which are those that the engine uses. */
  SimpleReceiver.Connection simple(ReceiveBudget budget) {
    SimpleConsumer consumer =
        Proxies.proxy(
            SimpleConsumer.class,
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "receiveAsync" ->
                      receive(budget, (Integer) arguments[0], (Duration) arguments[1]);
                  case "ackAsync" -> acknowledge((MessageView) arguments[0]);
                  case "changeInvisibleDurationAsync" ->
                      changeInvisibleTime((MessageView) arguments[0], (Duration) arguments[1]);
                  case "close" -> {
                    polls.clear();
                    yield null;
                  }
                  default -> throw new UnsupportedOperationException(method.getName());
                });
    return new SimpleReceiver.Connection(consumer, 1, broker::queues, broker::maxDeliveries);
  }

  PushClient push(ReceiveBudget budget, PushClient.Listener listener) {
    push = Optional.of(new MemoryPushClient(broker, this, budget, listener));
    return push.get();
  }

  CompletableFuture<List<MessageView>> receive(
      ReceiveBudget budget, int max, Duration invisibleTime) {
    Poll poll = new Poll(budget, max, invisibleTime);
    polls.add(poll);
    return poll.result;
  }

  CompletableFuture<Void> acknowledge(MessageView message) {
    return call(() -> broker.acknowledge(message)).thenRun(() -> unacknowledged.remove(message));
  }

  CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration time) {
    return call(() -> broker.changeInvisibleTime(message, time));
  }

  private CompletableFuture<Void> call(BooleanSupplier request) {
    if (!isReachable()) {
      return CompletableFuture.failedFuture(new ClientException("the broker is down"));
    }
    return ClientCalls.resultOf(
        Status.newBuilder()
            .setCode(request.getAsBoolean() ? Code.OK : Code.INVALID_RECEIPT_HANDLE)
            .build());
  }

  @Override
  public Reading read() throws IOException {
    if (!isReachable() || isNameServerDown) {
      throw new IOException("the broker is down");
    }
    return new Reading(broker.backlog());
  }

  @Override
  public long countRetries() {
    return 0;
  }

  private boolean isReachable() {
    return isReachable.getAsBoolean();
  }

  /** Notes a fault that can end the leases of this client. */
  void countCrash() {
    unacknowledged.forEach(broker::countCrash);
  }

  /** Lets a second pass, and returns the open calls. */
  List<Poll> openPolls() {
    push.ifPresent(MemoryPushClient::step);
    polls.removeIf(poll -> poll.result.isDone());
    return List.copyOf(polls);
  }

  /** An open receive call. */
  final class Poll {
    private final CompletableFuture<List<MessageView>> result = new CompletableFuture<>();
    private final CompletableFuture<Optional<ReceiveBudget.Reservation>> reservation;
    private final ReceiveBudget budget;
    private final Duration invisibleTime;
    final long endsAt;

    Poll(ReceiveBudget budget, int max, Duration invisibleTime) {
      this.budget = budget;
      this.invisibleTime = invisibleTime;
      this.endsAt = nanoTime.getAsLong() + ReceiveSettings.LONG_POLL.toNanos();
      this.reservation = budget.reserve(max);
      // A step outlasts the reservation, which the budget would end in real time.
      var _ = reservation.thenAccept(granted -> granted.ifPresent(ReceiveBudget.Reservation::end));
    }

    /** Ends the call if there are messages, if its time is over, or if it got no memory. */
    void answer() {
      reservation.complete(Optional.empty());
      if (!isReachable()) {
        result.completeExceptionally(new ClientException("the broker is down"));
        return;
      }
      int max = reservation.join().map(ReceiveBudget.Reservation::messages).orElse(0);
      List<MessageView> shipment =
          List.copyOf(budget.decode(broker.receive(max, invisibleTime, Optional.empty()), null));
      if (!shipment.isEmpty() || max == 0 || nanoTime.getAsLong() >= endsAt) {
        unacknowledged.addAll(shipment);
        result.complete(shipment);
      }
    }
  }
}
