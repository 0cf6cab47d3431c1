package dev.lanekeeper.api;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a dependency of the handler is unavailable, such as a called service. The message is
 * not at fault, so the failure does not count toward {@code --max-attempts}. The worker retries as
 * often as necessary.
 *
 * <p>In {@link EffectHandler#call}, it also claims that the call had no effect, as after a refused
 * connection. If a request may have been sent and its answer is missing, throw {@link
 * UnknownOutcomeException} instead. Otherwise each retry can repeat the effect.
 *
 * <p>If the exception specifies no retry delay, the worker backs off: it increases its own delay
 * after each failure. If no other message succeeds for {@code --outage-threshold}, the worker
 * reports an outage and pauses receiving.
 *
 * <p>An exception that specifies a retry delay never causes an outage report. The worker assumes
 * that the delay came from the called service, as in a {@code Retry-After} header, and that the
 * service is therefore still running.
 */
public class EnvironmentException extends TryAgainException {
  private static final long serialVersionUID = 1L;

  /**
   * @param reason what is down; an operator reads it
   */
  public EnvironmentException(String reason) {
    super(reason, null, null);
  }

  /**
   * @param reason what is down; an operator reads it
   * @param cause the exception that was caught
   */
  public EnvironmentException(String reason, Throwable cause) {
    super(reason, null, cause);
  }

  /**
   * @param reason what is down; an operator reads it
   * @param delay how long to wait before the next attempt; null uses the worker's own delay
   * @param cause the exception that was caught, if any
   * @throws IllegalArgumentException if the delay is negative
   */
  public EnvironmentException(String reason, @Nullable Duration delay, @Nullable Throwable cause) {
    super(reason, delay, cause);
  }
}
