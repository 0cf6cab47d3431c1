package dev.lanekeeper.worker.receive;

import dev.lanekeeper.program.Listeners;
import dev.lanekeeper.program.broker.Lease;
import dev.lanekeeper.worker.lane.Delivered;
import dev.lanekeeper.worker.message.RawMessage;
import dev.lanekeeper.worker.trace.DeliveryTrace;
import io.github.resilience4j.core.IntervalFunction;
import io.opentelemetry.api.trace.Span;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.rocketmq.client.apis.ClientException;
import org.apache.rocketmq.client.apis.message.MessageView;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A message of a SimpleConsumer, which can be acknowledged or returned. A failed acknowledgement is
 * retried while the lease lasts. After that, the broker delivers the message again as a duplicate.
 * Used by the thread of its receive loop; the result of a return is reported from the client's
 * thread.
 */
final class SimpleDelivery {
  private static final Logger log = LoggerFactory.getLogger(SimpleDelivery.class);
  static final String HANDED_BACK = "handed_back";
  private static final int ACKNOWLEDGE_TRIES = 4;
  private static final IntervalFunction PAUSES =
      IntervalFunction.ofExponentialRandomBackoff(Duration.ofMillis(200), 3);

  private final SimpleCalls calls;
  private final MessageView view;
  private final RawMessage message;
  private final Lease lease;
  private final Sleeper sleeper;
  private final Listeners<ReceiveListener> listeners;
  private final DeliveryTrace trace;
  private Span settling = Span.getInvalid();
  private @Nullable CompletableFuture<Void> answer;

  /**
   * @param message the content of the view
   */
  SimpleDelivery(
      SimpleCalls calls,
      MessageView view,
      RawMessage message,
      Lease lease,
      Sleeper sleeper,
      Listeners<ReceiveListener> listeners,
      DeliveryTrace trace) {
    this.calls = calls;
    this.view = view;
    this.message = message;
    this.lease = lease;
    this.sleeper = sleeper;
    this.listeners = listeners;
    this.trace = trace;
  }

  /** Returns the message in the form that lanes accept. */
  Delivered delivered() {
    return new Delivered(message, lease::isOurs, trace);
  }

  boolean isOurs() {
    return lease.isOurs();
  }

  /**
   * Starts to acknowledge messages of one batch. {@link #awaitAcknowledged()} waits for each
   * response.
   */
  static void acknowledge(List<SimpleDelivery> settled) throws InterruptedException {
    for (SimpleDelivery delivery : settled) {
      delivery.beginSettling();
    }
    List<SimpleDelivery> ours = settled.stream().filter(SimpleDelivery::isOurs).toList();
    if (!ours.isEmpty()) {
      List<CompletableFuture<Void>> answers =
          ours.get(0).calls.acknowledging(ours.stream().map(delivery -> delivery.view).toList());
      for (int i = 0; i < answers.size(); i++) {
        ours.get(i).answer = answers.get(i);
      }
    }
  }

  private void beginSettling() throws InterruptedException {
    settling = trace.settling();
    try {
      awaitRelease();
    } catch (InterruptedException stopped) {
      DeliveryTrace.settled(settling, Acknowledgement.REFUSED.label());
      throw stopped;
    }
  }

  /** Returns whether the acknowledgement has a response, or was not sent. */
  boolean isAnswered() {
    return answer == null || answer.isDone();
  }

  /** Waits until one of the acknowledgements or the other future completes. */
  static void awaitFirst(CompletableFuture<?> other, List<SimpleDelivery> acknowledged)
      throws InterruptedException {
    Stream<CompletableFuture<?>> answers =
        acknowledged.stream()
            .<CompletableFuture<?>>map(delivery -> delivery.answer)
            .filter(Objects::nonNull);
    try {
      CompletableFuture.anyOf(
              Stream.concat(Stream.of(other), answers).toArray(CompletableFuture<?>[]::new))
          .get();
    } catch (ExecutionException failed) {
      log.debug("an acknowledge failed", failed); // awaitAcknowledged handles the failure.
    }
  }

  /** Waits for the response to {@link #acknowledge}, and retries after a failure. */
  void awaitAcknowledged() throws InterruptedException {
    Acknowledgement taken;
    try {
      taken = acknowledged();
    } catch (InterruptedException stopped) {
      DeliveryTrace.settled(settling, Acknowledgement.REFUSED.label());
      throw stopped;
    }
    DeliveryTrace.settled(settling, taken.label());
    listeners.notifyListeners(listener -> listener.acknowledged(taken));
  }

  /** Reports the current state of the acknowledgement without waiting for it. */
  void leave() {
    CompletableFuture<Void> asked = answer;
    boolean accepted = asked != null && asked.isDone() && !asked.isCompletedExceptionally();
    Acknowledgement known = accepted ? Acknowledgement.ACCEPTED : Acknowledgement.REFUSED;
    DeliveryTrace.settled(settling, known.label());
    listeners.notifyListeners(listener -> listener.acknowledged(known));
  }

  private Acknowledgement acknowledged() throws InterruptedException {
    CompletableFuture<Void> asked = answer;
    if (asked == null) {
      listeners.notifyListeners(listener -> listener.leaseLost());
      return Acknowledgement.LATE;
    }
    for (int attempt = 1; true; attempt++) {
      try {
        calls.await(asked);
        return Acknowledgement.ACCEPTED;
      } catch (ClientException | RuntimeException failure) {
        log.debug("acknowledge {} of {} failed", attempt, message, failure);
      }
      sleeper.sleep(Duration.ofMillis(PAUSES.apply(attempt)));
      if (attempt == ACKNOWLEDGE_TRIES || !lease.isOurs()) {
        return Acknowledgement.REFUSED;
      }
      asked = calls.acknowledging(view);
    }
  }

  /**
   * Returns the unsettled message to the broker for immediate redelivery. Does not block.
   *
   * @return completes, never with a failure, when the broker has answered or its time is over
   */
  CompletableFuture<Void> handBack() {
    Span settling = trace.settling();
    return inTime(lease.release())
        .handle(
            (released, unknown) -> {
              if (unknown != null) {
                log.debug("a lease extension of {} has not finished", message, unknown);
              }
              return lease.isOurs();
            })
        .thenCompose(
            ours ->
                ours
                    ? inTime(calls.handingBack(view)).thenApply(answered -> HANDED_BACK)
                    : CompletableFuture.completedFuture(Acknowledgement.LATE.label()))
        .exceptionally(
            failure -> {
              log.debug(
                  "{} could not be returned; the broker delivers it again when its lease ends",
                  message,
                  failure);
              return Acknowledgement.REFUSED.label();
            })
        .thenAccept(answer -> handedBack(settling, answer));
  }

  private void handedBack(Span settling, String answer) {
    DeliveryTrace.settled(settling, answer);
    if (answer.equals(Acknowledgement.LATE.label())) {
      listeners.notifyListeners(listener -> listener.leaseLost());
    } else {
      listeners.notifyListeners(listener -> listener.handedBack());
    }
  }

  /** Returns a copy of the future that fails after the time limit for calls. */
  private <T extends @Nullable Object> CompletableFuture<T> inTime(CompletableFuture<T> call) {
    return call.copy().orTimeout(calls.limit().toMillis(), TimeUnit.MILLISECONDS);
  }

  /** Returns the message to the broker although its handler may be running. Does not block. */
  CompletableFuture<Void> cutOff() {
    if (!lease.isOurs()) {
      listeners.notifyListeners(listener -> listener.leaseLost());
      return CompletableFuture.completedFuture(null);
    }
    lease.end();
    DeliveryTrace.settled(trace.settling(), HANDED_BACK);
    listeners.notifyListeners(listener -> listener.handedBack());
    return calls.handingBack(view);
  }

  private void awaitRelease() throws InterruptedException {
    try {
      lease.release().get(calls.limit().toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException unknown) {
      log.debug("a lease extension of {} has not finished", message, unknown);
    }
  }
}
