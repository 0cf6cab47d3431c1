package dev.lanekeeper.worker.receive;

import dev.lanekeeper.program.broker.BoundedClose;
import dev.lanekeeper.program.broker.DeliveryCalls;
import dev.lanekeeper.worker.lane.Delivered;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.process.Outcome;
import dev.lanekeeper.worker.trace.DeliveryTrace;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.rocketmq.client.apis.consumer.ConsumeResult;
import org.apache.rocketmq.client.apis.consumer.PushConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.consumer.OrderedPushConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Push mode: a PushConsumer whose listener passes each message through its lane and answers SUCCESS
 * once the fate is committed, whatever the fate. FAILURE is only for stopping and pausing, when the
 * client is closed, because the client's own retries and its dead-letter queue break the order
 * (worker/design.md, "The two receivers"). A client that closes in order gives its messages back;
 * while receiving is paused there is none. The proxy extends the leases. Thread-safe; one thread
 * pauses and resumes.
 */
public final class PushReceiver implements Receiver {

  /**
   * How long the proxy holds an empty receive (ops/rocketmq.md, "Long polls"). The client waits
   * longer.
   */
  public static final Duration LONG_POLL = Duration.ofSeconds(20);

  /** The lease that a proxy takes for a push consumer ({@code defaultInvisibleTimeMills}). */
  public static final Duration INVISIBLE_TIME = Duration.ofMinutes(1);

  private final Parts parts;
  private final Optional<Duration> longPoll;

  private final ExecutorService filterThreads =
      Executors.newCachedThreadPool(
          task -> {
            Thread thread = new Thread(task, "delivery-filter");
            thread.setDaemon(true);
            return thread;
          });
  private final ClientWatchdog watchdog;
  private final BackgroundCloser closer = new BackgroundCloser();
  private boolean stopping;
  private @Nullable Client current;

  /** One PushConsumer and its listener. Resuming after a pause creates a new one. */
  private final class Client implements OrderedPushConsumer.Listener {
    private final AtomicInteger pendingCalls = new AtomicInteger();
    private volatile boolean closing;
    private @Nullable PushConsumer consumer;

    @Override
    public ConsumeResult consume(MessageView view) {
      if (closing) {
        parts.listeners().notifyListeners(listener -> listener.handedBack());
        return ConsumeResult.FAILURE;
      }
      return PushReceiver.this.consume(view);
    }

    @Override
    public void receiveStarted() {
      if (!closing) {
        watchdog.receiveStarted();
        parts.listeners().notifyListeners(ReceiveListener::receiveStarted);
      }
    }

    @Override
    public CompletableFuture<List<MessageView>> received(
        List<MessageView> batch, DeliveryCalls calls) {
      if (!closing) {
        watchdog.receiveEnded();
        parts.listeners().notifyListeners(listener -> listener.received(batch.size()));
      }
      if (batch.isEmpty()) {
        return CompletableFuture.completedFuture(batch);
      }
      CompletableFuture<List<MessageView>> admitted =
          CompletableFuture.supplyAsync(() -> admit(batch, calls), filterThreads);
      track(admitted);
      return admitted;
    }

    @Override
    public void receiveFailed(Throwable cause) {
      if (!closing) {
        parts.listeners().notifyListeners(listener -> listener.receiveFailed(cause));
      }
    }

    @Override
    public void acknowledging(MessageView message, CompletableFuture<Void> result) {
      parts.filter().settled(message);
      track(result);
    }

    /** Keeps the worker from counting as idle while a queue waits for this call. */
    @SuppressWarnings("FutureReturnValueIgnored") // The client handles the result.
    private void track(CompletableFuture<?> call) {
      pendingCalls.incrementAndGet();
      call.whenComplete(
          (result, failure) -> {
            Duration lock = failure == null ? Duration.ZERO : INVISIBLE_TIME;
            parts.listeners().notifyListeners(listener -> listener.queueMayBeLocked(lock));
            pendingCalls.decrementAndGet();
          });
    }
  }

  /**
   * Creates a receiver that is not started.
   *
   * @param shortPolls whether to poll as briefly as simple mode, so that idleness shows sooner
   */
  public PushReceiver(Parts parts, boolean shortPolls) {
    this.parts = parts;
    this.longPoll = shortPolls ? Optional.of(SimpleReceiver.LONG_POLL) : Optional.empty();
    this.watchdog = new ClientWatchdog(parts.nanoTime());
  }

  @Override
  public void start() {
    use(build());
  }

  private Client build() {
    Client built = new Client();
    ReceiveSettings settings = parts.settings();
    built.consumer =
        parts
            .start()
            .start(
                () ->
                    OrderedPushConsumer.start(
                        parts.client(),
                        settings.consumerGroup(),
                        settings.topic(),
                        settings.filter(),
                        settings.threads(),
                        longPoll,
                        built));
    return built;
  }

  private List<MessageView> admit(List<MessageView> batch, DeliveryCalls calls) {
    try {
      return parts.filter().admit(batch, calls);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return List.of();
    }
  }

  /** Makes this the current client, or closes it if the worker is stopping. */
  private synchronized void use(Client built) {
    watchdog.receiveEnded();
    if (stopping) {
      close(built);
    } else {
      current = built;
    }
  }

  private ConsumeResult consume(MessageView view) {

    try {
      if (settle(Views.raw(view))) {
        parts
            .listeners()
            .notifyListeners(listener -> listener.acknowledged(Acknowledgement.ACCEPTED));
        return ConsumeResult.SUCCESS;
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    parts.listeners().notifyListeners(listener -> listener.handedBack());
    return ConsumeResult.FAILURE;
  }

  /**
   * Processes a message, and returns whether it may be acknowledged. Its receive and settle spans
   * have no duration, because the client makes these calls.
   */
  private boolean settle(RawMessage message) throws InterruptedException {
    DeliveryTrace trace = parts.traces().received(message, parts.traces().now());
    boolean settled =
        parts.lanes().settle(new Delivered(message, () -> true, trace)) instanceof Outcome.Settled;
    DeliveryTrace.settled(
        trace.settling(), settled ? Acknowledgement.ACCEPTED.label() : SimpleDelivery.HANDED_BACK);
    return settled;
  }

  @Override
  public synchronized boolean isReceiving() {
    return (current == null || current.pendingCalls.get() == 0)
        && watchdog.silentFor().compareTo(parts.settings().watchdog()) < 0;
  }

  @Override
  public synchronized void pause() {
    if (current != null) {
      close(current);
      current = null;
      watchdog.receiveEnded();
    }
  }

  private void close(Client replaced) {
    replaced.closing = true;
    if (replaced.consumer != null) {
      closer.add(replaced.consumer);
    }
  }

  @Override
  public void resume() {
    if (!isOver()) {
      use(build());
    }
  }

  private synchronized boolean isOver() {
    return stopping;
  }

  @Override
  public synchronized void stopReceiving() {
    stopping = true;
    if (current != null) {
      current.closing = true;
    }
  }

  @Override
  public boolean close(Duration work, Duration disconnectTimeout) {
    PushConsumer last;
    synchronized (this) {
      last = current == null ? null : current.consumer;
    }
    long began = parts.nanoTime().getAsLong();
    boolean inTime = last == null || BoundedClose.close(last, work);
    Duration spent = Duration.ofNanos(parts.nanoTime().getAsLong() - began);
    boolean closed = closer.await(work.plus(disconnectTimeout).minus(spent));
    filterThreads.shutdownNow();
    return closed && inTime;
  }
}
