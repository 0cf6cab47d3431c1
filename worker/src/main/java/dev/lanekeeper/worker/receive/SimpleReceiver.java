package dev.lanekeeper.worker.receive;

import dev.lanekeeper.program.broker.BoundedClose;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.java.impl.consumer.OrderedSimpleConsumer;
import org.jspecify.annotations.Nullable;

/** Simple mode: loops of receive, process, acknowledge over one SimpleConsumer. Thread-safe. */
public final class SimpleReceiver implements Receiver {

  /**
   * How long the proxy holds an empty receive. It is the minimum of a proxy (ops/rocketmq.md, "Long
   * polls").
   */
  public static final Duration LONG_POLL = Duration.ofSeconds(5);

  private static final Duration CLIENT_CLOSE = Duration.ofSeconds(5);

  private final Parts parts;
  private final ScheduledExecutorService timer;
  private final Consumer<Throwable> onFatal;
  private final ExecutorService threads;
  private final ClientWatchdog watchdog;
  private final ReceiveSwitch receiving;
  private final List<ReceiveLoop> loops = new ArrayList<>();
  private @Nullable SimpleConsumer consumer;

  public SimpleReceiver(Parts parts, ScheduledExecutorService timer, Consumer<Throwable> onFatal) {
    this.parts = parts;
    this.timer = timer;
    this.onFatal = onFatal;
    this.watchdog = new ClientWatchdog(parts.nanoTime());
    this.receiving = new ReceiveSwitch(watchdog);
    AtomicInteger number = new AtomicInteger();
    this.threads =
        Executors.newCachedThreadPool(
            task -> new Thread(task, "receive-" + number.incrementAndGet()));
  }

  @Override
  public void start() {
    OrderedSimpleConsumer built = build();
    consumer = built;
    ReceiveLoop.Parts loopParts =
        new ReceiveLoop.Parts(
            new SimpleCalls(built, parts.filter(), LONG_POLL, parts.client().getRequestTimeout()),
            parts.lanes(),
            parts.settings().batch(),
            parts.settings().invisibleTime(),
            timer,
            parts.nanoTime(),
            receiving,
            watchdog,
            duration -> TimeUnit.NANOSECONDS.sleep(duration.toNanos()),
            parts.listeners(),
            parts.traces());
    int loopCount = Math.max(parts.settings().loops(), built.brokerCount());
    for (int i = 0; i < loopCount; i++) {
      loops.add(new ReceiveLoop(loopParts, onFatal));
    }
    loops.forEach(threads::execute);
    threads.shutdown();
  }

  private OrderedSimpleConsumer build() {
    return parts
        .start()
        .start(
            () ->
                OrderedSimpleConsumer.start(
                    parts.client(),
                    parts.settings().consumerGroup(),
                    parts.settings().topic(),
                    parts.settings().filter(),
                    LONG_POLL));
  }

  @Override
  public boolean isReceiving() {
    return watchdog.silentFor().compareTo(LONG_POLL.multipliedBy(3)) < 0;
  }

  @Override
  public void pause() {
    receiving.pause();
  }

  @Override
  public void resume() {
    receiving.resume();
  }

  @Override
  public void stopReceiving() {
    receiving.stop();
  }

  @Override
  public boolean close(Duration work, Duration disconnectTimeout) {
    long end = parts.nanoTime().getAsLong() + work.plus(disconnectTimeout).toNanos();
    boolean ended = awaitLoops(work);
    if (!ended) {
      threads.shutdownNow();
      ended = awaitLoops(disconnectTimeout.dividedBy(2));
    }
    if (consumer != null) {
      Duration left = Duration.ofNanos(end - parts.nanoTime().getAsLong());
      BoundedClose.close(consumer, left.compareTo(CLIENT_CLOSE) < 0 ? left : CLIENT_CLOSE);
    }
    return ended && loops.stream().noneMatch(ReceiveLoop::wasCutOff);
  }

  private boolean awaitLoops(Duration limit) {
    try {
      return threads.awaitTermination(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException hurried) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
