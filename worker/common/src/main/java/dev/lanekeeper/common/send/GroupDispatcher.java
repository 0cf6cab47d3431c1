package dev.lanekeeper.common.send;

import dev.lanekeeper.api.Receipt;
import dev.lanekeeper.common.ErrorCategory;
import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.common.broker.ClientFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.DelayQueue;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of many groups concurrently from the calling thread. Each group has at most
 * one message in flight, which preserves its order (guarantee G2 in worker/design.md). An
 * unconfirmed message is retried unchanged while its group waits. After a permanent failure or a
 * stop request, only the messages in flight are completed. Single-use and not thread-safe.
 */
public final class GroupDispatcher<T extends Dispatchable> {
  private static final long LOOK_AHEAD_BYTES = 32L * 1024 * 1024;

  private final MessageSender sender;
  private final SendPolicy policy;
  private final BiConsumer<T, Receipt.Stored> onConfirmed;
  private final BooleanSupplier stopRequested;
  private final GroupQueues<T> queues = new GroupQueues<>();
  private final DelayQueue<SendEvent<T>> events = new DelayQueue<>();
  private final List<Unconfirmed<T>> failures = new ArrayList<>();

  /** Retries that wait until the {@link #probe} is confirmed. They count as in flight. */
  private final List<SendEvent<T>> suspended = new ArrayList<>();

  /** The only message that is retried while each attempt may leave a copy at the broker. */
  private @Nullable T probe;

  private int inFlight;
  private long confirmed;
  private boolean stopped;

  /** A message that failed permanently, with the client's error from the last attempt. */
  public record Unconfirmed<T>(T pending, Throwable cause) {}

  /**
   * @param onConfirmed called by the calling thread for each confirmed message
   * @param stopRequested checked by the calling thread before each message
   */
  public GroupDispatcher(
      MessageSender sender,
      SendPolicy policy,
      BiConsumer<T, Receipt.Stored> onConfirmed,
      BooleanSupplier stopRequested) {
    this.sender = sender;
    this.policy = policy;
    this.onConfirmed = onConfirmed;
    this.stopRequested = stopRequested;
  }

  /** Queues a message and blocks while the queue is full. Returns whether sending continues. */
  public boolean add(T pending) {
    queues.add(pending);
    sendReady();
    for (SendEvent<T> next = events.poll(); next != null; next = events.poll()) {
      handle(next);
    }
    while (!isStopping() && isFull()) {
      awaitEvent();
    }
    return !isStopping();
  }

  private boolean isStopping() {
    return stopped || stopRequested.getAsBoolean();
  }

  /** Waits until no message is in flight. */
  public void finish() {
    while (inFlight > 0) {
      awaitEvent();
    }
  }

  public boolean hasMessagesInFlight() {
    return inFlight > 0;
  }

  public long confirmed() {
    return confirmed;
  }

  /** Returns the messages that failed permanently, in the order of failure. */
  public List<Unconfirmed<T>> failures() {
    return failures;
  }

  private boolean isFull() {
    return queues.size() > policy.lookAhead()
        || (queues.bytes() > LOOK_AHEAD_BYTES && queues.size() > 1);
  }

  private void sendReady() {
    while (inFlight < policy.inFlight() && !isStopping()) {
      Optional<T> next = queues.next();
      if (next.isEmpty()) {
        return;
      }
      inFlight++;
      send(next.get(), 1);
    }
  }

  private void send(T pending, int attempt) {
    try {
      var _ =
          sender
              .send(pending.message())
              .whenComplete((stored, failure) ->
                  events.add(SendEvent.response(pending, attempt, stored, failure)));
    } catch (RuntimeException failure) { // The client rejects some messages synchronously.
      events.add(SendEvent.response(pending, attempt, null, failure));
    }
  }

  private void awaitEvent() {
    try {
      handle(events.take());
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ProgramException(
          ErrorCategory.TEMPORARY, "interrupted while sending; run the command again", interrupted);
    }
  }

  private void handle(SendEvent<T> event) {
    if (event.isRetry()) {
      send(event.pending(), event.attempt() + 1);
    } else if (event.stored() != null) {
      confirm(event.pending(), event.stored());
    } else {
      fail(event);
    }
    sendReady();
  }

  private void confirm(T pending, Receipt.Stored stored) {
    queues.remove(pending);
    inFlight--;
    confirmed++;
    if (pending.equals(probe)) {
      resumeRetries();
    }
    try {
      onConfirmed.accept(pending, stored);
    } catch (RuntimeException failure) {
      // The onConfirmed callback could not record this confirmation. Stop sending, because the
      // callback would fail for later confirmations too.
      stopped = true;
      throw failure;
    }
  }

  private void fail(SendEvent<T> response) {
    Throwable cause = response.cause();
    Optional<Duration> delay = policy.delayAfter(response.attempt(), cause);
    if (delay.isPresent() && !isStopping()) {
      SendEvent<T> retry =
          SendEvent.retry(response.pending(), response.attempt(), cause, delay.get());
      if (!ClientFailure.of(cause).mayStoreCopies()) {
        events.add(retry);
      } else if (probe == null || probe.equals(retry.pending())) {
        probe = retry.pending();
        events.add(retry);
      } else {
        suspended.add(retry);
      }
      return;
    }
    giveUp(response);
    stopped = true;
    resumeRetries();
    List.copyOf(events).stream()
        .filter(other -> other.isRetry() && events.remove(other))
        .forEach(this::giveUp);
  }

  private void resumeRetries() {
    events.addAll(suspended);
    suspended.clear();
    probe = null;
  }

  private void giveUp(SendEvent<T> last) {
    inFlight--;
    failures.add(new Unconfirmed<>(last.pending(), last.cause()));
  }
}
