package dev.lanekeeper.producer.send;

import dev.lanekeeper.program.broker.ClientFailure;
import java.time.Duration;
import java.util.Optional;

/**
 * The limits for concurrency and retries when sending. Immutable.
 *
 * @param inFlight the maximum number of groups with a message in flight
 * @param lookAhead the maximum number of buffered messages besides the current one
 * @param maxAttempts the maximum number of attempts after transient failures
 * @param firstDelay the delay before the first retry, doubled for each further one
 * @param maxDelay the upper bound of the delay
 */
public record SendPolicy(
    int inFlight, int lookAhead, int maxAttempts, Duration firstDelay, Duration maxDelay) {

  /** The number of messages to read ahead in search of groups with nothing in flight. */
  private static final int LOOK_AHEAD = 10_000;

  /** Returns the default policy: five attempts, with about four seconds of delays in total. */
  public static SendPolicy of(int inFlight) {
    return new SendPolicy(
        inFlight, inFlight == 1 ? 0 : LOOK_AHEAD, 5, Duration.ofMillis(250), Duration.ofSeconds(4));
  }

  /** Returns the default policy without retry delays. */
  static SendPolicy withoutDelay(int inFlight) {
    SendPolicy policy = of(inFlight);
    return new SendPolicy(
        inFlight, policy.lookAhead(), policy.maxAttempts(), Duration.ZERO, Duration.ZERO);
  }

  /** Returns the delay before the next attempt, or empty if the message is not retried. */
  Optional<Duration> delayAfter(int attempt, Throwable failure) {
    if (attempt >= maxAttempts || !ClientFailure.of(failure).isPassing()) {
      return Optional.empty();
    }
    Duration delay = firstDelay.multipliedBy(1L << (attempt - 1));
    return Optional.of(delay.compareTo(maxDelay) < 0 ? delay : maxDelay);
  }
}
