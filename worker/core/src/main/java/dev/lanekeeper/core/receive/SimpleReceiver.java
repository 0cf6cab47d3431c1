package dev.lanekeeper.core.receive;

import static dev.lanekeeper.core.receive.ReceiveSettings.LONG_POLL;

import dev.lanekeeper.common.broker.BoundedClose;
import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.ReceiveBudget;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Receives messages if {@code --mode} is {@code simple}. Several threads share one SimpleConsumer,
 * and each runs a {@link ReceiveLoop}. Thread-safe.
 */
public final class SimpleReceiver implements Receiver {

  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

  private final ReceiveSettings settings;
  private final DispatcherFactory dispatchers;
  private final ReceiveEvents events;
  private final LongSupplier nanoTime;
  private final Consumer<Throwable> onFatal;

  private final Function<ReceiveBudget, Connection> connector;
  private final ExecutorService threads;
  private final ReceiveBudget budget;
  private final ClientWatchdog watchdog;
  private final ReceiveSwitch receiving;
  private volatile @Nullable Dispatcher dispatcher;
  private volatile @Nullable SimpleConsumer consumer;

  /** A connected client, the size of its topic, and its consumer group's limit. */
  public record Connection(
      SimpleConsumer consumer, int brokers, IntSupplier queues, IntSupplier maxDeliveries) {}

  /** Creates a receiver that is not started, and whose client comes from the given function. */
  public SimpleReceiver(
      Function<ReceiveBudget, Connection> connector,
      ReceiveBudget budget,
      ScheduledExecutorService timer,
      ReceiveSettings settings,
      DispatcherFactory dispatchers,
      ReceiveEvents events,
      LongSupplier nanoTime,
      Consumer<Throwable> onFatal) {
    this.connector = connector;
    this.settings = settings;
    this.dispatchers = dispatchers;
    this.events = events;
    this.nanoTime = nanoTime;
    this.onFatal = onFatal;

    this.budget = budget;
    this.watchdog = new ClientWatchdog(nanoTime);
    this.receiving = new ReceiveSwitch(watchdog, timer);
    this.threads = Executors.newCachedThreadPool(Thread.ofPlatform().name("receive-", 1).factory());
  }

  @Override
  public void start() {
    Connection built = connector.apply(budget);
    if (receiving.isStopped()) {
      BoundedClose.close(built.consumer(), CLOSE_TIMEOUT);
      return;
    }
    start(built, Math.max(settings.loops(), built.brokers()), LONG_POLL);
  }

  /**
   * Starts the loops on a connected consumer. At most one loop per queue is active, because further
   * receive calls would only wait at the broker. The broker serves waiting calls oldest first, so
   * they would take shipments from idle workers even while this worker is busy.
   */
  void start(Connection connection, int loops, Duration longPoll) {
    SimpleConsumer connected = connection.consumer();
    IntSupplier activeLoops = () -> Math.clamp(connection.queues().getAsInt(), 1, loops);
    BrokerCalls calls = dispatchers.callsOf(connected);
    consumer = connected;
    dispatcher = dispatchers.create(calls, budget, connection.maxDeliveries(), receiving);

    for (int i = 0; i < loops; i++) {
      threads.execute(
          new ReceiveLoop(
              i,
              activeLoops,
              connected,
              longPoll.plus(calls.limit()),
              dispatcher,
              receiving,
              settings,
              events,
              nanoTime,
              onFatal));
    }
    threads.shutdown();
  }

  /** Returns the connector to a RocketMQ proxy. */
  public static Function<ReceiveBudget, Connection> proxyConnector(
      ClientConfiguration configuration, ClientStart start, ReceiveSettings settings) {
    return budget -> {
      OrderedSimpleConsumer client =
          start.start(() ->
              OrderedSimpleConsumer.start(
                  configuration,
                  settings.consumerGroup(),
                  settings.topic(),
                  settings.filter(),
                  LONG_POLL,
                  settings.linger(),
                  budget));
      return new Connection(
          client, client.brokerCount(), client::queueCount, client::maxDeliveries);
    };
  }

  @Override
  public boolean isReceiving() {
    return (dispatcher == null || dispatcher.isIdle())
        && watchdog.silentFor().compareTo(LONG_POLL.multipliedBy(3)) < 0;
  }

  @Override
  public boolean isDrained() {
    return !receiving.hasOpenCalls() && (dispatcher == null || dispatcher.isIdle());
  }

  @Override
  public boolean hasMessagesNearLimit() {
    return dispatcher != null && dispatcher.hasMessagesNearLimit();
  }

  @Override
  public boolean awaitsRedelivery() {
    return dispatcher != null && dispatcher.awaitsRedelivery();
  }

  @Override
  public void giveUpLeases() {
    if (dispatcher != null) {
      dispatcher.giveUpLeases();
    }
  }

  @Override
  public void pause() {
    receiving.pause();
  }

  @Override
  public void resume() {
    if (consumer == null && !receiving.isStopped()) {
      start();
    }
    receiving.resume();
  }

  @Override
  public void stopReceiving() {
    receiving.stop();
  }

  @Override
  public boolean close(Duration work, Duration disconnectTimeout) {
    SimpleConsumer connected = consumer;
    if (connected == null || dispatcher == null) {
      return true;
    }
    long start = nanoTime.getAsLong();
    awaitLoops(work);
    dispatcher.awaitIdle(work.minusNanos(nanoTime.getAsLong() - start));
    threads.shutdownNow();
    boolean finished = dispatcher.close(disconnectTimeout.dividedBy(2));
    Duration left = work.plus(disconnectTimeout).minusNanos(nanoTime.getAsLong() - start);
    BoundedClose.close(connected, left.compareTo(CLOSE_TIMEOUT) < 0 ? left : CLOSE_TIMEOUT);
    return finished;
  }

  private void awaitLoops(Duration limit) {
    try {
      threads.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
