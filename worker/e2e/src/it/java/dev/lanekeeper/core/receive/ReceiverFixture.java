package dev.lanekeeper.core.receive;

import static org.awaitility.Awaitility.await;

import dev.lanekeeper.common.broker.ClientStart;
import dev.lanekeeper.common.broker.Endpoints;
import dev.lanekeeper.common.broker.ReceiveBudget;
import dev.lanekeeper.common.broker.ReceiveLinger;
import dev.lanekeeper.common.jdbc.DatabaseProduct;
import dev.lanekeeper.core.config.OnExhausted;
import dev.lanekeeper.core.fault.FaultPoints;
import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.lane.LaneScheduler;
import dev.lanekeeper.core.message.BodyLimits;
import dev.lanekeeper.core.process.Listeners;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.receive.order.QueueOrder;
import dev.lanekeeper.core.store.group.FirstSequence;
import dev.lanekeeper.core.telemetry.OutageLog;
import dev.lanekeeper.core.trace.MessageTraces;
import dev.lanekeeper.testing.FaultProxy;
import dev.lanekeeper.testing.ProcessingFixture;
import dev.lanekeeper.testing.TestBroker;
import dev.lanekeeper.testing.TestEvents;
import dev.lanekeeper.testing.TestParts;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.rocketmq.client.apis.ClientConfiguration;
import org.apache.rocketmq.client.apis.consumer.FilterExpression;

/**
 * An in-process receiver wired as in a worker, with a fault proxy in front of a real broker and
 * lanes on PostgreSQL. Its clock can be advanced.
 */
final class ReceiverFixture implements AutoCloseable {
  static final int QUEUES = 8;
  private static final Duration INVISIBLE_TIME = Duration.ofSeconds(10);
  private static final Duration OUTAGE_THRESHOLD = Duration.ofSeconds(1);
  private static final Duration TIMEOUT = Duration.ofSeconds(40);
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
  private static final long MAX_BODY_BYTES = 16 << 20;
  private static final int LOOPS = 3;

  private final AtomicLong clockOffset = new AtomicLong();
  private final List<Throwable> fatal = new CopyOnWriteArrayList<>();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(LOOPS, LOOPS, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
  private final CircuitBreaker outage =
      new CircuitBreaker(
          CircuitBreaker.Side.RECEIVING,
          new Gate(),
          OUTAGE_THRESHOLD,
          this::nanoTime,
          new OutageLog());
  private final AtomicInteger openReceives = new AtomicInteger();

  private final Listeners<ReceiveListener> listeners =
      Listeners.of(
          new ReceiveListener() {
            @Override
            public void receiveStarted() {
              openReceives.incrementAndGet();
            }

            @Override
            public void received(int messages) {
              openReceives.decrementAndGet();
            }

            @Override
            public void receiveFailed(Throwable failure) {
              openReceives.decrementAndGet();
            }
          },
          TestEvents.broker(registry, this::nanoTime));
  private final ProcessingFixture processing =
      new ProcessingFixture(DatabaseProduct.POSTGRESQL, OnExhausted.PARK, FirstSequence.ONE);
  private final LaneScheduler lanes =
      new LaneScheduler(
          ProcessingFixture.CONSUMER_GROUP,
          TestParts.STRICT_LANES,
          processing.processing(),
          TestParts.withoutCrashes(System::nanoTime),
          threads,
          timer,
          System::nanoTime,
          fatal::add);
  private final ReceiveEvents events =
      new ReceiveEvents(
          outage, new IdleTimer(INVISIBLE_TIME, this::nanoTime), FaultPoints.NONE, listeners);
  private final ReceiveBudget budget = new ReceiveBudget(BodyLimits.received(1), MAX_BODY_BYTES);
  private final FaultProxy proxy;
  private final String name;
  private final ClientConfiguration client;
  private final ClientStart start;

  ReceiverFixture(TestBroker broker, String name) {
    broker.createTopic(name, QUEUES);
    broker.createGroup(name, true);
    this.proxy = FaultProxy.forwardingTo(broker.endpoints());
    this.name = name;
    this.client =
        ClientConfiguration.newBuilder()
            .setEndpoints(proxy.endpoints())
            .enableSsl(false)
            .setRequestTimeout(REQUEST_TIMEOUT)
            .setMaxStartupAttempts(1)
            .build();
    this.start =
        new ClientStart(
            Endpoints.parse(proxy.endpoints()), false, false, name, Optional.of(name), TIMEOUT);
  }

  Receiver simple() {
    ReceiveSettings settings = settings(OptionalInt.of(1));
    return new SimpleReceiver(
        SimpleReceiver.proxyConnector(client, start, settings),
        budget,
        timer,
        settings,
        dispatchers(),
        events,
        this::nanoTime,
        fatal::add);
  }

  Receiver push() {
    ReceiveSettings settings = settings(OptionalInt.empty());
    return new PushReceiver(
        PushReceiver.proxyClients(client, settings),
        timer,
        start,
        budget,
        settings,
        dispatchers(),
        events,
        this::nanoTime);
  }

  private ReceiveSettings settings(OptionalInt receiveSize) {
    return new ReceiveSettings(
        name,
        name,
        FilterExpression.SUB_ALL,
        LOOPS,
        receiveSize,
        INVISIBLE_TIME,
        ReceiveLinger.Intervals.DEFAULT,
        MAX_BODY_BYTES);
  }

  private DispatcherFactory dispatchers() {
    QueueOrder order =
        new QueueOrder(
            processing.database(), name, name, TestEvents.broker(registry, this::nanoTime));
    OrderFilter filter =
        new OrderFilter(order, lanes::isHalted, INVISIBLE_TIME, timer, this::nanoTime, events);
    return new DispatcherFactory(
        REQUEST_TIMEOUT,
        INVISIBLE_TIME,
        timer,
        filter,
        lanes,
        new Gate(),
        events,
        MessageTraces.OFF,
        this::nanoTime,
        fatal::add);
  }

  ProcessingFixture processing() {
    return processing;
  }

  LaneScheduler lanes() {
    return lanes;
  }

  FaultProxy proxy() {
    return proxy;
  }

  int openReceives() {
    return openReceives.get();
  }

  boolean isOutageOpen() {
    return outage.isOpen();
  }

  private long nanoTime() {
    return System.nanoTime() + clockOffset.get();
  }

  void advanceClock(Duration time) {
    clockOffset.addAndGet(time.toNanos());
  }

  /** Returns the sum of all counters with this name, regardless of tags. */
  int count(String name) {
    return (int) registry.get(name).counters().stream().mapToDouble(Counter::count).sum();
  }

  int count(String name, String result) {
    return (int) registry.get(name).tag("result", result).counter().count();
  }

  /** Waits until the given number of additional receive calls have failed. */
  void awaitFailures(int more) {
    int failures = count("lanekeeper.receive.failures");
    await().atMost(TIMEOUT).until(() -> count("lanekeeper.receive.failures") >= failures + more);
  }

  List<Throwable> fatal() {
    return fatal;
  }

  /** Closes the receiver. Pending receive calls are not awaited but fail with their connections. */
  void close(Receiver receiver) {
    receiver.stopReceiving();
    lanes.stop();
    proxy.close();
    receiver.close(TIMEOUT, TIMEOUT);
  }

  @Override
  public void close() {
    threads.shutdownNow();
    timer.shutdownNow();
    processing.close();
    proxy.close();
    await().atMost(TIMEOUT).until(threads::isTerminated);
  }
}
