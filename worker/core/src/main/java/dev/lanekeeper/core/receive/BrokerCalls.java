package dev.lanekeeper.core.receive;

import dev.lanekeeper.common.broker.DeliveryCalls;
import dev.lanekeeper.core.store.queue.QueueKey;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.rocketmq.client.apis.consumer.SimpleConsumer;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.apache.rocketmq.client.java.impl.ClientImpl;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges received messages or returns them to the broker, in both simple and push mode. The
 * client's own time limits do not work if it is closed during a call, so callers wait for at most
 * {@link #limit}. Thread-safe.
 */
final class BrokerCalls {

  private static final Logger log = LoggerFactory.getLogger(BrokerCalls.class);
  private static final Duration MARGIN = Duration.ofSeconds(2);

  private final DeliveryCalls client;
  private final Optional<BulkAcknowledger> bulkAcknowledger;
  private final DeliveryFilter filter;
  private final Duration limit;

  BrokerCalls(
      DeliveryCalls client,
      Optional<BulkAcknowledger> bulkAcknowledger,
      DeliveryFilter filter,
      Duration requestTimeout) {
    this.client = client;
    this.bulkAcknowledger = bulkAcknowledger;
    this.filter = filter;
    this.limit = requestTimeout.plus(MARGIN);
  }

  static BrokerCalls of(SimpleConsumer consumer, DeliveryFilter filter, Duration requestTimeout) {
    DeliveryCalls calls =
        new DeliveryCalls() {
          @Override
          public CompletableFuture<Void> acknowledgeAsync(MessageView message) {
            return consumer.ackAsync(message);
          }

          @Override
          public CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration time) {
            return consumer.changeInvisibleDurationAsync(message, time);
          }
        };
    return new BrokerCalls(
        calls,
        consumer instanceof ClientImpl client
            ? Optional.of(new BulkAcknowledger(client, consumer.getConsumerGroup()))
            : Optional.empty(),
        filter,
        requestTimeout);
  }

  /**
   * Returns the messages that the {@link DeliveryFilter} admits. Every received shipment must go
   * through this method before it is processed, acknowledged or returned.
   */
  List<MessageView> admit(List<MessageView> shipment) throws InterruptedException {
    return filter.admit(shipment, client);
  }

  /** See {@link DeliveryFilter#overtaking}. */
  Set<QueueKey> overtaking(List<MessageView> admitted) {
    return filter.overtaking(admitted);
  }

  /** Acknowledges messages of one receive call, and returns a result for each. */
  List<CompletableFuture<Void>> acknowledge(List<MessageView> messages) {
    messages.forEach(filter::acknowledging);
    try {
      return bulkAcknowledger.isPresent() && messages.size() > 1
          ? bulkAcknowledger.get().send(messages)
          : messages.stream().map(client::acknowledgeAsync).toList();
    } catch (RuntimeException refused) {
      return Collections.nCopies(messages.size(), CompletableFuture.failedFuture(refused));
    }
  }

  /** Lets the broker deliver the message again after the delay. */
  CompletableFuture<Void> handBack(MessageView message, Duration delay) {
    return changeInvisibleTime(message, delay);
  }

  /** A closed client throws at once, which becomes a failed future. */
  CompletableFuture<Void> changeInvisibleTime(MessageView message, Duration invisibleTime) {
    try {
      return client.changeInvisibleTime(message, invisibleTime);
    } catch (RuntimeException refused) {
      return CompletableFuture.failedFuture(refused);
    }
  }

  /** Waits until calls have succeeded or failed, at most for the {@link #limit}. */
  void awaitAll(List<? extends CompletableFuture<?>> futures) throws InterruptedException {
    try {
      CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
          .get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      log.debug("a call to the broker failed", failure);
    }
  }

  /** Returns the time limit of one call. */
  Duration limit() {
    return limit;
  }
}
