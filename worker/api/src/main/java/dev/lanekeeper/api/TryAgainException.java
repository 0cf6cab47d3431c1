package dev.lanekeeper.api;

import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when this attempt failed, and you know when the next one makes sense. An example is an
 * HTTP response with {@code Retry-After}. The attempt counts toward {@code --max-attempts}, unless
 * the exception is an {@link EnvironmentException}.
 *
 * <p>In {@link EffectHandler#call}, it also claims that the call had no effect, unless it or its
 * cause is an {@link UnknownOutcomeException}.
 *
 * <p>The message and its group wait without using a thread or a transaction. Other groups continue.
 * The worker waits at least 10 ms, and at most {@code --try-again-max}.
 */
public class TryAgainException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final @Nullable Duration delay;

  /**
   * @param reason what failed; an operator reads it
   * @param delay how long to wait before the next attempt
   * @throws IllegalArgumentException if the delay is negative
   */
  public TryAgainException(String reason, Duration delay) {
    this(reason, delay, null);
  }

  /**
   * @param reason what failed; an operator reads it
   * @param delay how long to wait before the next attempt; null uses the worker's own delay
   * @param cause the exception that was caught, if any
   * @throws IllegalArgumentException if the delay is negative
   */
  public TryAgainException(String reason, @Nullable Duration delay, @Nullable Throwable cause) {
    super(reason, cause);
    if (delay != null && delay.isNegative()) {
      throw new IllegalArgumentException("a delay of " + delay + " is in the past");
    }
    this.delay = delay;
  }

  /** Returns how long to wait before the next attempt. If empty, the worker uses its own delay. */
  public Optional<Duration> delay() {
    return Optional.ofNullable(delay);
  }
}
