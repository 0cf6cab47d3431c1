package dev.lanekeeper.core.receive;

import static java.util.Objects.requireNonNull;

import dev.lanekeeper.common.broker.ClientFailure;
import dev.lanekeeper.core.trace.DeliveryTrace;
import io.github.resilience4j.core.IntervalFunction;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledges messages, and reports each result once. If a call to the broker fails, the message
 * is redelivered when its lease (invisible time) ends. Thread-safe.
 */
final class Acknowledger {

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
   * @param isDisconnecting whether the worker is stopping, which closes a push consumer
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
      calls.awaitAll(deliveries.stream().map(Delivery::release).toList());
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
    calls.awaitAll(sent);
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

  private static boolean succeeded(@Nullable CompletableFuture<Void> response) {
    return response != null && response.isDone() && !response.isCompletedExceptionally();
  }
}
