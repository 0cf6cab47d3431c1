package dev.lanekeeper.pull;

import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.core.receive.PullClient;
import dev.lanekeeper.core.receive.PullDispatcher;
import dev.lanekeeper.core.receive.ReceiveEvents;
import dev.lanekeeper.core.receive.Receiver;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The receiver for pull mode. Pausing closes its {@link OrderedConsumer}, which releases the queues
 * and drops the messages that were read ahead. Thread-safe; one thread pauses, resumes and checks
 * the connection.
 */
final class PullReceiver implements Receiver {

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  /** The time that the client may need for its first pull from a queue that it has locked. */
  private static final Duration FIRST_PULL_DELAY = Duration.ofSeconds(2);

  private final PullClient.Settings settings;
  private final Supplier<OrderedConsumer> consumers;
  private final PullDispatcher dispatcher;
  private final ReceiveEvents events;
  private final LongSupplier nanoTime;
  private final Set<OrderedConsumer> closing = new HashSet<>();
  private @Nullable OrderedConsumer current;
  private boolean stopping;
  private long checkedAt;

  PullReceiver(
      PullClient.Settings settings,
      Supplier<OrderedConsumer> consumers,
      PullDispatcher dispatcher,
      ReceiveEvents events,
      LongSupplier nanoTime) {
    this.settings = settings;
    this.consumers = consumers;
    this.dispatcher = dispatcher;
    this.events = events;
    this.nanoTime = nanoTime;
    this.checkedAt = nanoTime.getAsLong();
  }

  @Override
  public void start() {
    use(ClassicClient.connect(settings.nameServers(), settings.start(), this::connect));
  }

  private OrderedConsumer connect() {

    OrderedConsumer consumer = consumers.get();
    consumer.start();
    return consumer;
  }

  private synchronized void use(OrderedConsumer started) {
    current = started;
    if (stopping) {
      pause();
    }
  }

  @Override
  public synchronized void checkConnection() {
    long now = nanoTime.getAsLong();
    if (current == null || now - checkedAt < CHECK_INTERVAL.toNanos()) {
      return;
    }
    checkedAt = now;
    if (!current.isCaughtUp()) {
      events.idleTimer().queueMayBeLocked(FIRST_PULL_DELAY);
    }
    events.receiveStarted();
    current
        .problem()
        .ifPresentOrElse(
            problem -> events.receiveFailed(new IOException(problem)), () -> events.received(0));
  }

  @Override
  public synchronized boolean isReceiving() {
    return current == null || (current.isCaughtUp() && current.problem().isEmpty());
  }

  @Override
  public synchronized boolean isDrained() {
    return current == null && closing.isEmpty();
  }

  @Override
  public synchronized void pause() {
    OrderedConsumer consumer = current;
    if (consumer != null) {
      current = null;
      closing.add(consumer);
      Thread.ofPlatform().daemon().name("client-closer").start(() -> close(consumer));
    }
  }

  private void close(OrderedConsumer consumer) {
    try {
      consumer.close();
    } finally {
      synchronized (this) {
        closing.remove(consumer);
        notifyAll();
      }
    }
  }

  @Override
  public void resume() {
    if (needsConsumer()) {
      finishClosing();
      start();
    }
  }

  /**
   * All consumers of a worker lock in its name, so a closing one would release the next one's
   * queues.
   */
  private synchronized void finishClosing() {
    closing.forEach(OrderedConsumer::abandon);
    awaitClosed(settings.client().getRequestTimeout());
    if (!closing.isEmpty()) {
      throw new ProgramException(
          ErrorCategory.UNAVAILABLE, "the previous client has not disconnected yet");
    }
  }

  @Override
  public synchronized boolean isDisconnected(String workerId) {
    return current != null && current.isDisconnected(workerId);
  }

  private synchronized boolean needsConsumer() {
    return current == null && !stopping;
  }

  @Override
  public synchronized void holdQueues() {
    stopping = true;
    if (current != null) {
      current.stopReading();
    }
  }

  @Override
  public boolean hasOtherConsumers() {
    return dispatcher.hasOtherConsumers();
  }

  @Override
  public synchronized void stopReceiving() {
    stopping = true;
    pause();
  }

  @Override
  public synchronized boolean close(Duration work, Duration disconnectTimeout) {
    awaitClosed(work);
    boolean interrupted = false;
    for (OrderedConsumer consumer : closing) {
      interrupted |= consumer.abandon();
    }
    awaitClosed(disconnectTimeout);
    return !interrupted;
  }

  private synchronized void awaitClosed(Duration limit) {
    long deadline = nanoTime.getAsLong() + limit.toNanos();
    try {
      for (long left = limit.toNanos();
          !closing.isEmpty() && left > 0;
          left = deadline - nanoTime.getAsLong()) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
