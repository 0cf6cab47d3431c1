package dev.lanekeeper.common.send;

import dev.lanekeeper.api.Receipt;
import java.time.Duration;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * An event for the thread that sends messages: the result of a send attempt, or a scheduled retry.
 * Immutable.
 *
 * @param attempt the number of attempts so far
 * @param stored the broker's confirmation, if any
 * @param failure the cause of the last failed attempt, if any
 */
record SendEvent<T>(
    T pending,
    int attempt,
    Receipt.@Nullable Stored stored,
    @Nullable Throwable failure,
    boolean isRetry,
    long dueNanos)
    implements Delayed {

  static <T> SendEvent<T> response(
      T pending, int attempt, Receipt.@Nullable Stored stored, @Nullable Throwable failure) {
    return new SendEvent<>(pending, attempt, stored, failure, false, System.nanoTime());
  }

  static <T> SendEvent<T> retry(T pending, int attempt, Throwable failure, Duration delay) {
    return new SendEvent<>(
        pending, attempt, null, failure, true, System.nanoTime() + delay.toNanos());
  }

  /** Returns the cause of a failed attempt. */
  Throwable cause() {
    return failure == null ? new IllegalStateException("no answer") : failure;
  }

  @Override
  public long getDelay(TimeUnit unit) {
    return unit.convert(dueNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
  }

  @Override
  public int compareTo(Delayed other) {
    return other instanceof SendEvent<?> event
        ? Long.signum(dueNanos - event.dueNanos)
        : Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
  }
}
