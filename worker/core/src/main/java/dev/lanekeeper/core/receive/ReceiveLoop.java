package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.ClientCalls;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * Receives shipments of messages one after the other, and passes them to the {@link Dispatcher},
 * which submits the messages to their lanes. Not thread-safe.
 */
final class ReceiveLoop implements Runnable {

  private static final IntervalFunction BACKOFF =
      IntervalFunction.ofExponentialRandomBackoff(
          Duration.ofMillis(200), 2, 0.5, Duration.ofSeconds(5));

  /** How often an inactive loop checks whether queues were added to the topic. */
  private static final Duration INACTIVE_INTERVAL = Duration.ofSeconds(1);

  private final int index;
  private final IntSupplier activeLoops;
  private final SimpleConsumer consumer;
  private final Duration receiveTimeout;
  private final Dispatcher dispatcher;
  private final ReceiveSwitch receiving;
  private final ReceiveSettings settings;
  private final ReceiveEvents events;
  private final LongSupplier nanoTime;
  private final Consumer<Throwable> onFatal;
  private final ReceiveSize receiveSize;
  private int consecutiveFailures;

  /** Creates a loop that receives only while its zero-based index is below {@code activeLoops}. */
  ReceiveLoop(
      int index,
      IntSupplier activeLoops,
      SimpleConsumer consumer,
      Duration receiveTimeout,
      Dispatcher dispatcher,
      ReceiveSwitch receiving,
      ReceiveSettings settings,
      ReceiveEvents events,
      LongSupplier nanoTime,
      Consumer<Throwable> onFatal) {
    this.index = index;
    this.activeLoops = activeLoops;
    this.consumer = consumer;
    this.receiveTimeout = receiveTimeout;
    this.dispatcher = dispatcher;
    this.receiving = receiving;
    this.settings = settings;
    this.events = events;
    this.nanoTime = nanoTime;
    this.onFatal = onFatal;
    this.receiveSize = new ReceiveSize(settings.receiveSize());
  }

  @Override
  public void run() {
    try {
      while (receiving.awaitRunning()) {
        if (index >= activeLoops.getAsInt()) {
          receiving.sleep(INACTIVE_INTERVAL);
        } else if (receiving.startCall()) {
          receiveAndDispatch();
          receiving.endCall();
          if (consecutiveFailures > 0) {
            receiving.sleep(Duration.ofMillis(BACKOFF.apply(consecutiveFailures)));
          }
        }
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    } catch (Throwable failure) {
      onFatal.accept(failure);
    }
  }

  private void receiveAndDispatch() throws InterruptedException {
    Instant requestedAt = dispatcher.now();
    List<MessageView> shipment = receive();
    long start = nanoTime.getAsLong();
    boolean completed = dispatcher.dispatch(shipment, requestedAt);
    receiveSize.finished(
        completed ? shipment.size() : 0, Duration.ofNanos(nanoTime.getAsLong() - start));
  }

  private List<MessageView> receive() throws InterruptedException {
    events.receiveStarted();
    int size = receiveSize.next(dispatcher.demand() / activeLoops.getAsInt());
    long start = nanoTime.getAsLong();
    List<MessageView> shipment;
    try {
      shipment =
          ClientCalls.await(
              consumer.receiveAsync(size, settings.invisibleTime()),
              receiveTimeout,
              dispatcher::handBackLate);
    } catch (ClientException | RuntimeException failure) {
      consecutiveFailures++;
      receiveSize.finished(0, Duration.ofNanos(nanoTime.getAsLong() - start));
      events.receiveFailed(failure);
      return List.of();
    }
    consecutiveFailures = 0;
    receiving.callAnswered();
    events.received(shipment.size());
    return shipment;
  }
}
