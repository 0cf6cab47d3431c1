package dev.lanekeeper.engine.internal.receive;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.common.broker.Lease;
import dev.lanekeeper.engine.internal.trace.DeliveryTrace;
import io.github.resilience4j.core.IntervalFunction;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Acknowledges messages or returns them to the broker, and reports each result once. If a call to
 * the broker fails, the message is redelivered when its lease (invisible time) ends. Thread-safe.
 */
final class Acknowledger {

  private static final Logger log = LoggerFactory.getLogger(Acknowledger.class);
  static final String HANDED_BACK = "handed_back";
  private static final int MAX_ATTEMPTS = 4;
  private static final IntervalFunction BACKOFF =
      IntervalFunction.ofExponentialRandomBackoff(Duration.ofMillis(200), 3, Duration.ofSeconds(3));

  private final BrokerCalls calls;
  private final Sleeper sleeper;
  private final BooleanSupplier isDisconnecting;
  private final ReceiveEvents events;

  /**
   * Creates an acknowledger.
   *
   * @param isDisconnecting whether the worker is pausing or stopping, which closes a push consumer
   */
  Acknowledger(
      BrokerCalls calls, Sleeper sleeper, BooleanSupplier isDisconnecting, ReceiveEvents events) {
    this.calls = calls;
    this.sleeper = sleeper;
    this.isDisconnecting = isDisconnecting;
    this.events = events;
  }

  /**
   * Acknowledges messages of one receive call. Retries a failed acknowledgement a few times while
   * the lease is valid, and in push mode for as long as the proxy may renew the lease.
   */
  void acknowledge(List<Delivery> deliveries) throws InterruptedException {
    List<Span> spans =
        deliveries.stream().map(delivery -> delivery.trace().startSettleSpan()).toList();
    IdentityHashMap<Delivery, CompletableFuture<Void>> responses = new IdentityHashMap<>();
    try {
      awaitAll(deliveries.stream().map(Delivery::release).toList());
      List<Delivery> pending = deliveries;
      for (int attempt = 1; !pending.isEmpty(); attempt++) {
        if (attempt > 1) {
          sleeper.sleep(Duration.ofMillis(BACKOFF.apply(attempt - 1)));
        }
        pending = send(pending.stream().filter(Delivery::hasLease).toList(), responses);
        if (attempt >= MAX_ATTEMPTS) {
          pending =
              pending.stream()
                  .filter(
                      delivery ->
                          isRenewedByProxy(delivery, requireNonNull(responses.get(delivery))))
                  .toList();
        }
      }
    } finally {
      for (int i = 0; i < deliveries.size(); i++) {
        reportAcknowledgement(deliveries.get(i), responses.get(deliveries.get(i)), spans.get(i));
      }
    }
  }

  /**
   * Returns whether the RocketMQ proxy may still renew the lease after a failed acknowledgement, as
   * it does for a connected push consumer. The worker must then keep retrying, or the message would
   * block its queue indefinitely.
   */
  private boolean isRenewedByProxy(Delivery delivery, CompletableFuture<Void> response) {
    boolean isRefused =
        response
            .handle(
                (done, failure) ->
                    failure != null && ClientFailure.of(failure) == ClientFailure.REFUSED)
            .getNow(false);
    return delivery.lease().isEmpty() && !isRefused && !isDisconnecting.getAsBoolean();
  }

  /** Sends the acknowledgements once, and returns the messages whose acknowledgement failed. */
  private List<Delivery> send(
      List<Delivery> deliveries, IdentityHashMap<Delivery, CompletableFuture<Void>> responses)
      throws InterruptedException {
    List<CompletableFuture<Void>> sent =
        calls.acknowledge(deliveries.stream().map(Delivery::view).toList());
    for (int i = 0; i < sent.size(); i++) {
      responses.put(deliveries.get(i), sent.get(i));
    }
    awaitAll(sent);
    return deliveries.stream().filter(delivery -> !succeeded(responses.get(delivery))).toList();
  }

  private void reportAcknowledgement(
      Delivery delivery, @Nullable CompletableFuture<Void> response, Span span) {
    Acknowledgement result;
    if (response == null && !delivery.hasLease()) {
      events.leaseLost();
      result = Acknowledgement.LATE;
    } else {
      result = succeeded(response) ? Acknowledgement.ACCEPTED : Acknowledgement.REFUSED;
    }
    DeliveryTrace.settled(span, result.label());
    events.acknowledged(result);
  }

  /**
   * Returns messages to the broker for redelivery after the delay. No handler starts on them
   * afterwards.
   */
  void handBack(List<Delivery> deliveries, Duration delay) throws InterruptedException {
    awaitAll(deliveries.stream().map(delivery -> handBack(delivery, delay)).toList());
  }

  /** Returns messages to the broker that were never submitted to a lane. */
  void handBackUnsubmitted(List<MessageView> messages, Duration delay) throws InterruptedException {
    messages.forEach(message -> events.handedBack());
    awaitAll(messages.stream().map(message -> sendHandBack(message, delay)).toList());
  }

  private CompletableFuture<?> handBack(Delivery delivery, Duration delay) {
    Span span = delivery.trace().startSettleSpan();
    boolean hadLease = delivery.hasLease();
    delivery.lease().ifPresent(Lease::end);
    if (!hadLease) {
      DeliveryTrace.settled(span, Acknowledgement.LATE.label());
      events.leaseLost();
      return CompletableFuture.completedFuture(true);
    }
    events.handedBack();
    long limit = calls.limit().toMillis();
    return delivery
        .release()
        .thenApply(released -> true)
        .completeOnTimeout(false, limit / 2, TimeUnit.MILLISECONDS)
        .thenCompose(released -> sendHandBack(delivery.view(), delay))
        .orTimeout(limit, TimeUnit.MILLISECONDS)
        .whenComplete(
            (done, failure) ->
                DeliveryTrace.settled(
                    span, failure == null ? HANDED_BACK : Acknowledgement.REFUSED.label()));
  }

  private CompletableFuture<Void> sendHandBack(MessageView message, Duration delay) {
    events.idleTimer().queueMayBeLocked(delay);
    return calls
        .handBack(message, delay)
        .copy()
        .orTimeout(calls.limit().toMillis(), TimeUnit.MILLISECONDS)
        .whenComplete((done, failure) -> events.idleTimer().handBackEnded(failure == null));
  }

  private static boolean succeeded(@Nullable CompletableFuture<Void> response) {
    return response != null && response.isDone() && !response.isCompletedExceptionally();
  }

  private void awaitAll(List<? extends CompletableFuture<?>> futures) throws InterruptedException {
    try {
      CompletableFuture.allOf(futures.toArray(CompletableFuture<?>[]::new))
          .get(calls.limit().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      log.debug("a call to the broker failed", failure);
    }
  }
}
