package dev.lanekeeper.worker.receive;

import dev.lanekeeper.program.broker.ClientCalls;
import dev.lanekeeper.program.broker.DeliveryCalls;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;

/**
 * Calls a SimpleConsumer with time limits slightly above the client's own. Those do not work if the
 * client is closed during a call, because their threads have ended. Thread-safe.
 */
final class SimpleCalls implements DeliveryCalls {
  private static final Duration BACK_AT_ONCE = Duration.ofMillis(10);
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private final SimpleConsumer consumer;
  private final DeliveryFilter filter;
  private final Optional<BatchAcknowledge> together;
  private final Duration receiveLimit;
  private final Duration limit;

  /**
   * @param longPoll how long the broker holds an empty receive
   * @param requestTimeout the client's limit of all other calls
   */
  SimpleCalls(
      SimpleConsumer consumer, DeliveryFilter filter, Duration longPoll, Duration requestTimeout) {
    this.consumer = consumer;
    this.filter = filter;
    this.together = BatchAcknowledge.with(consumer);
    this.limit = requestTimeout.plus(MARGIN);
    this.receiveLimit = longPoll.plus(limit);
  }

  /** Receives; messages that come after the limit are handed back. */
  List<MessageView> receive(int batch, Duration invisibleTime)
      throws ClientException, InterruptedException {
    return ClientCalls.await(
        consumer.receiveAsync(batch, invisibleTime), receiveLimit, this::handBackLate);
  }

  /** Applies the filter. Every received batch must pass it before anything else is done with it. */
  List<MessageView> admit(List<MessageView> batch) throws InterruptedException {
    return filter.admit(batch, this);
  }

  /** Uses a new thread, because the filter waits for calls that the client's threads complete. */
  private void handBackLate(List<MessageView> batch) {
    Thread thread =
        new Thread(
            () -> {
              try {
                admit(batch).forEach(this::handingBack);
              } catch (InterruptedException stopped) {
                Thread.currentThread().interrupt();
              }
            },
            "late-receive");
    thread.setDaemon(true);
    thread.start();
  }

  /** Acknowledges the message; may never end, so {@link #await} it. */
  @Override
  public CompletableFuture<Void> acknowledging(MessageView view) {
    filter.settled(view);
    try {
      return consumer.ackAsync(view);
    } catch (RuntimeException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  /** Acknowledges messages of one receive; each may never end, so {@link #await} it. */
  List<CompletableFuture<Void>> acknowledging(List<MessageView> views) {
    if (together.isEmpty() || views.size() == 1) {
      return views.stream().map(this::acknowledging).toList();
    }
    views.forEach(filter::settled);
    try {
      return together.get().send(views);
    } catch (RuntimeException refused) {
      return views.stream().map(view -> CompletableFuture.<Void>failedFuture(refused)).toList();
    }
  }

  /** Waits for a call other than a receive, within {@link #limit}. */
  void await(CompletableFuture<Void> call) throws ClientException, InterruptedException {
    ClientCalls.await(call, limit);
  }

  /** Lets the message be delivered again at once; may never end. */
  CompletableFuture<Void> handingBack(MessageView view) {
    return changeInvisibleTime(view, BACK_AT_ONCE);
  }

  /** Returns the time limit for calls other than a receive. */
  Duration limit() {
    return limit;
  }

  /** Asks for a new invisible time; may never end when the client is closed meanwhile. */
  @Override
  public CompletableFuture<Void> changeInvisibleTime(MessageView view, Duration invisibleTime) {
    return consumer.changeInvisibleDurationAsync(view, invisibleTime);
  }
}
