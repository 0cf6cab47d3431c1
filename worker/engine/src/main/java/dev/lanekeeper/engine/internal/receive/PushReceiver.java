package dev.lanekeeper.engine.internal.receive;

import dev.lanekeeper.common.broker.ReceiveBudget;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.consumer.OrderedPushConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The receiver for push mode. One PushConsumer receives from all assigned queues, and the RocketMQ
 * proxy extends each message's lease (invisible time). Pausing closes the PushConsumer.
 * Thread-safe; one thread pauses and resumes.
 */
public final class PushReceiver implements Receiver {

  /**
   * How long the proxy keeps a receive call open while there are no messages (ops/rocketmq.md,
   * "Long polls"). The client's own timeout for the call is longer.
   */
  public static final Duration LONG_POLL = Duration.ofSeconds(20);

  private static final Duration MAX_ANSWER_TIME = Duration.ofHours(1);

  private final Parts parts;
  private final Optional<Duration> longPoll;

  private final DeliveryBudget deliveries;
  private final ClientWatchdog watchdog;
  private final BackgroundCloser closer = new BackgroundCloser();
  private boolean stopping;
  private @Nullable Client current;

  /** One PushConsumer and its listener. Resuming after a pause creates a new one. */
  private final class Client implements OrderedPushConsumer.Listener {
    private final OrderedPushConsumer consumer;
    private final Dispatcher dispatcher;
    private volatile boolean closing;

    Client() {
      ReceiveSettings settings = parts.settings();
      ReceiveBudget budget = new ReceiveBudget(parts.maxBytes());
      consumer =
          new OrderedPushConsumer(
              parts.client(),
              settings.consumerGroup(),
              settings.topic(),
              settings.filter(),
              longPoll,
              settings.batch(),
              budget,
              this);
      BrokerCalls calls =
          new BrokerCalls(
              consumer,
              Optional.of(new BatchAcknowledger(consumer, settings.consumerGroup())),
              parts.filter(),
              parts.client().getRequestTimeout());
      dispatcher =
          new Dispatcher(
              calls,
              budget,
              view -> Optional.empty(),
              deliveries,
              longPoll.orElse(LONG_POLL),
              parts);
    }

    @Override
    public void receiveStarted() {
      if (!closing) {
        watchdog.receiveStarted();
        parts.events().receiveStarted();
      }
    }

    @Override
    public CompletableFuture<Void> received(List<MessageView> batch) {
      if (closing) {
        dispatcher.handBackLate(batch);
        return CompletableFuture.completedFuture(null);
      }
      watchdog.receiveEnded();
      parts.events().received(batch.size());
      return dispatcher.dispatchAsync(batch);
    }

    @Override
    public void receiveFailed(Throwable cause) {
      if (!closing) {
        parts.events().receiveFailed(cause);
      }
    }

    @Override
    public void awaitAnswers() {
      dispatcher.awaitIdle(MAX_ANSWER_TIME);
    }
  }

  /**
   * Creates a receiver that is not started.
   *
   * @param shortPolls whether to shorten long polls to {@link SimpleReceiver#LONG_POLL}, so that
   *     the worker notices sooner that no messages are left
   */
  public PushReceiver(Parts parts, boolean shortPolls) {
    this.parts = parts;
    this.longPoll = shortPolls ? Optional.of(SimpleReceiver.LONG_POLL) : Optional.empty();
    this.deliveries = new DeliveryBudget(parts.nanoTime());
    this.watchdog = new ClientWatchdog(parts.nanoTime());
  }

  @Override
  public void start() {
    use(build());
  }

  private Client build() {
    return parts
        .start()
        .start(
            () -> {
              Client client = new Client();
              client.consumer.connect();
              return client;
            });
  }

  /** Makes the given client the current one, or closes it if the worker is stopping. */
  private synchronized void use(Client built) {
    watchdog.receiveEnded();
    if (stopping) {
      close(built);
    } else {
      current = built;
    }
  }

  @Override
  public synchronized boolean isReceiving() {
    return (current == null || current.dispatcher.isIdle())
        && watchdog.silentFor().compareTo(parts.settings().watchdog()) < 0;
  }

  @Override
  public boolean keepsMessages() {
    return deliveries.keepsMessages();
  }

  @Override
  public synchronized void pause() {
    if (current != null && !stopping) {
      close(current);
      current = null;
      watchdog.receiveEnded();
    }
  }

  private void close(Client replaced) {
    replaced.closing = true;
    closer.add(
        () -> {
          replaced.consumer.close();
          replaced.dispatcher.close(Duration.ZERO);
        });
  }

  @Override
  public void resume() {
    if (!isStopping()) {
      use(build());
    }
  }

  private synchronized boolean isStopping() {
    return stopping;
  }

  @Override
  public synchronized void stopReceiving() {
    stopping = true;
    if (current != null) {
      close(current);
    }
  }

  @Override
  public boolean close(Duration work, Duration disconnectTimeout) {
    Client last;
    synchronized (this) {
      last = current;
    }
    long start = parts.nanoTime().getAsLong();
    if (last != null) {
      last.dispatcher.awaitIdle(work);
    }
    closer.await(work.minusNanos(parts.nanoTime().getAsLong() - start));
    boolean finished = last == null || last.dispatcher.close(disconnectTimeout.dividedBy(2));
    return closer.await(
            work.plus(disconnectTimeout).minusNanos(parts.nanoTime().getAsLong() - start))
        && finished;
  }
}
