package dev.lanekeeper.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when it is unknown whether a call to another service took effect, for example after a
 * timeout. The attempt counts toward {@code --max-attempts}. The option {@code --on-unknown-effect}
 * decides what happens next.
 */
public class UnknownOutcomeException extends TryAgainException {
  private static final long serialVersionUID = 1L;

  /**
   * @param reason what happened; an operator reads it
   * @param delay how long to wait before the next attempt; null uses the worker's own delay
   * @param cause the exception that was caught, if any
   */
  public UnknownOutcomeException(
      String reason, @Nullable Duration delay, @Nullable Throwable cause) {
    super(reason, delay, cause);
  }
}
