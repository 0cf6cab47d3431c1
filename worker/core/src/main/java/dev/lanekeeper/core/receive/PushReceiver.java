package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.PushClient;
import dev.lanekeeper.common.broker.ReceiveBudget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.consumer.OrderedPushConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The receiver for push mode. One PushConsumer receives from all assigned queues. It stays
 * connected during a pause, so that the worker can keep a shipment. Thread-safe; one thread pauses
 * and resumes.
 */
public final class PushReceiver implements Receiver {

  private static final Duration MAX_ANSWER_TIME = Duration.ofHours(1);
  private static final Duration SLOW_LINK_DELAY = Duration.ofMillis(200);

  /** After this time without a completed receive call, the connection counts as lost. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(45);

  private final ClientStart start;
  private final ReceiveBudget budget;
  private final ReceiveSettings settings;
  private final DispatcherFactory dispatchers;
  private final ReceiveEvents events;
  private final LongSupplier nanoTime;
  private final BiFunction<ReceiveBudget, PushClient.Listener, PushClient> clients;
  private final ClientWatchdog watchdog;
  private final ReceiveSwitch receiving;
  private final BackgroundCloser closer = new BackgroundCloser();
  private volatile @Nullable Connection connection;

  /** The PushConsumer and its listener. */
  private final class Connection implements PushClient.Listener, AutoCloseable {
    private final PushClient client;
    private final Dispatcher dispatcher;
    private final Map<Object, ReceiveSize> sizes = new ConcurrentHashMap<>();

    Connection() {
      client = clients.apply(budget, this);
      BrokerCalls calls = dispatchers.callsOf(client, settings.consumerGroup());
      dispatcher = dispatchers.create(calls, budget, client::maxDeliveries, receiving);
    }

    @Override
    public Optional<PushClient.Call> startReceive(Object queue) {
      if (!receiving.startCall()) {
        return Optional.empty();
      }
      events.receiveStarted();
      ReceiveSize size =
          sizes.computeIfAbsent(queue, _ -> ReceiveSize.startingLarge(settings.receiveSize()));
      return Optional.of(new Call(size));
    }

    @Override
    public void awaitAnswers() {
      dispatcher.awaitIdle(MAX_ANSWER_TIME);
    }

    @Override
    public void close() {
      client.close();
      dispatcher.close(Duration.ZERO);
    }

    private final class Call implements PushClient.Call {
      private final long startedAt = nanoTime.getAsLong();
      private final ReceiveSize size;

      Call(ReceiveSize size) {
        this.size = size;
      }

      @Override
      public int size() {
        return size.next(dispatcher.demand() / sizes.size());
      }

      @Override
      public CompletableFuture<Void> received(List<MessageView> shipment) {
        try {
          return dispatch(shipment);
        } finally {
          receiving.endCall();
        }
      }

      private CompletableFuture<Void> dispatch(List<MessageView> shipment) {
        Duration transfer = elapsed();
        receiving.callAnswered();
        if (receiving.isStopped()) {
          dispatcher.handBackLate(shipment);
          return CompletableFuture.completedFuture(null);
        }
        events.received(shipment.size());
        CompletableFuture<Void> dispatched = dispatcher.dispatchAsync(shipment);
        return shipment.isEmpty() // It has waited for messages, which shows nothing about the link.
            ? dispatched
            : dispatched.thenRun(() -> size.finished(shipment.size(), linkTime(transfer)));
      }

      /**
       * Returns the most time that the link can have taken. A response is also late if its queue
       * was empty, or locked by a slow handler. Only a slow link delays acknowledgements too.
       */
      private Duration linkTime(Duration transfer) {
        return dispatcher.acknowledgementDelay().compareTo(SLOW_LINK_DELAY) > 0
            ? transfer
            : Duration.ZERO;
      }

      @Override
      public void failed(Throwable cause) {
        receiving.endCall();
        size.failed(elapsed());
        if (receiving.isRunning()) {
          events.receiveFailed(cause);
        }
      }

      private Duration elapsed() {
        return Duration.ofNanos(nanoTime.getAsLong() - startedAt);
      }
    }
  }

  /** Returns the source of clients for a RocketMQ proxy. */
  public static BiFunction<ReceiveBudget, PushClient.Listener, PushClient> proxyClients(
      ClientConfiguration configuration, ReceiveSettings settings) {
    return (budget, listener) ->
        new OrderedPushConsumer(
            configuration,
            settings.consumerGroup(),
            settings.topic(),
            settings.filter(),
            ReceiveSettings.LONG_POLL,
            settings.invisibleTime(),
            settings.receiveSize(),
            settings.linger(),
            budget,
            listener);
  }

  /** Creates a receiver that is not started, and whose client comes from the given function. */
  public PushReceiver(
      BiFunction<ReceiveBudget, PushClient.Listener, PushClient> clients,
      ScheduledExecutorService timer,
      ClientStart start,
      ReceiveBudget budget,
      ReceiveSettings settings,
      DispatcherFactory dispatchers,
      ReceiveEvents events,
      LongSupplier nanoTime) {
    this.start = start;
    this.budget = budget;
    this.settings = settings;
    this.dispatchers = dispatchers;
    this.events = events;
    this.nanoTime = nanoTime;
    this.clients = clients;
    this.watchdog = new ClientWatchdog(nanoTime);
    this.receiving = new ReceiveSwitch(watchdog, timer);
  }

  @Override
  public void start() {
    use(
        start.start(() -> {
          Connection built = new Connection();
          built.client.connect();
          return built;
        }));
  }

  private synchronized void use(Connection built) {
    if (receiving.isStopped()) {
      closer.add(built);
    } else {
      connection = built;
    }
  }

  @Override
  public boolean isReceiving() {
    return (connection == null || connection.dispatcher.isIdle())
        && watchdog.silentFor().compareTo(MAX_SILENCE) < 0;
  }

  @Override
  public boolean isDrained() {
    return !receiving.hasOpenCalls() && (connection == null || connection.dispatcher.isIdle());
  }

  @Override
  public boolean hasMessagesNearLimit() {
    return connection != null && connection.dispatcher.hasMessagesNearLimit();
  }

  @Override
  public boolean awaitsRedelivery() {
    return connection != null && connection.dispatcher.awaitsRedelivery();
  }

  @Override
  public void giveUpLeases() {
    if (connection != null) {
      connection.dispatcher.giveUpLeases();
    }
  }

  @Override
  public void pause() {
    receiving.pause();
  }

  @Override
  public void resume() {
    if (connection == null && !receiving.isStopped()) {
      start();
    }
    receiving.resume();
  }

  @Override
  public synchronized void stopReceiving() {
    receiving.stop();
    if (connection != null) {
      closer.add(connection);
    }
  }

  @Override
  public boolean close(Duration work, Duration disconnectTimeout) {
    Connection last = connection;
    long start = nanoTime.getAsLong();
    if (last != null) {
      last.dispatcher.awaitIdle(work);
    }
    closer.await(work.minusNanos(nanoTime.getAsLong() - start));
    boolean finished = last == null || last.dispatcher.close(disconnectTimeout.dividedBy(2));
    return closer.await(work.plus(disconnectTimeout).minusNanos(nanoTime.getAsLong() - start))
        && finished;
  }
}
