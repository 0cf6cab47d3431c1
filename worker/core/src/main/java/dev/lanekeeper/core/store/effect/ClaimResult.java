package dev.lanekeeper.core.store.effect;

import java.time.Duration;
import java.util.Optional;

/**
 * The result of trying to claim an effect, that is, to obtain the exclusive, time-limited right to
 * call another service for a message. Immutable.
 *
 * @param epoch the fencing token with which the caller records its result; 0 if the effect is done
 *     or claimed by another process
 * @param result the stored result, if the call has already succeeded
 * @param claimLeft the remaining time of another process's claim
 */
public record ClaimResult(
    Status status, long epoch, Optional<String> result, Optional<Duration> claimLeft) {

  /** The next step for the caller. */
  public enum Status {
    /** The caller has the claim. It must commit before it calls the service. */
    CLAIMED,
    /** The effect has already happened, and its result is stored. */
    DONE,
    /** Another process has claimed the effect and may be making the call. */
    BUSY,
    /**
     * It is unknown whether the effect happened, so the {@code OnUnknownEffect} policy decides how
     * to continue.
     */
    UNKNOWN,
    /**
     * Like {@link #UNKNOWN}, but the caller is the first to find that the previous claim expired
     * without a result.
     */
    EXPIRED
  }

  public static ClaimResult claimed(long epoch) {
    return new ClaimResult(Status.CLAIMED, epoch, Optional.empty(), Optional.empty());
  }

  static ClaimResult done(Optional<String> result) {
    return new ClaimResult(Status.DONE, 0, result, Optional.empty());
  }

  static ClaimResult busy(Duration left) {
    return new ClaimResult(Status.BUSY, 0, Optional.empty(), Optional.of(left));
  }

  static ClaimResult unknown(long epoch) {
    return new ClaimResult(Status.UNKNOWN, epoch, Optional.empty(), Optional.empty());
  }

  static ClaimResult expired(long epoch) {
    return new ClaimResult(Status.EXPIRED, epoch, Optional.empty(), Optional.empty());
  }
}
