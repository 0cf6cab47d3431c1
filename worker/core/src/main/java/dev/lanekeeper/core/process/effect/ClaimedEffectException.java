package dev.lanekeeper.core.process.effect;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.common.output.DurationText;
import java.time.Duration;

/**
 * Thrown if another process has claimed an effect (a handler's call to an external service) or has
 * recorded its outcome. A claim is the exclusive, time-limited right to make the call. The message
 * is retried later.
 */
public final class ClaimedEffectException extends EnvironmentException {
  private static final long serialVersionUID = 1L;
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration MIN_RETRY_DELAY = Duration.ofMillis(10);

  private ClaimedEffectException(String reason, Duration delay) {
    super(reason, delay, null);
  }

  /** Returns the exception for another process's claim that has not expired yet. */
  public static ClaimedEffectException busy(Duration remaining) {
    return new ClaimedEffectException(
        "its effect is claimed by another process for " + DurationText.of(remaining),
        remaining.compareTo(POLL_INTERVAL) < 0 ? remaining : POLL_INTERVAL);
  }

  /**
   * Returns the exception for a claim that this process made too long ago. The claim could expire
   * during the call, and another process could then call at the same time.
   */
  public static ClaimedEffectException late(Duration since) {
    return new ClaimedEffectException(
        "its effect was claimed " + DurationText.of(since) + " ago", MIN_RETRY_DELAY);
  }

  /** Returns the exception for an effect whose record has changed since it was read. */
  public static ClaimedEffectException changed() {
    return new ClaimedEffectException("its effect was resolved in the meantime", MIN_RETRY_DELAY);
  }
}
