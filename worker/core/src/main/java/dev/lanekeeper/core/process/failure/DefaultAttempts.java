package dev.lanekeeper.core.process.failure;

/**
 * A built-in handler with its own default for the number of attempts. A configured number overrides
 * it. The check of the broker's {@code retryMaxTimes} ignores it, so that it stops no worker that
 * started before: the worker makes its attempts without further deliveries.
 */
public interface DefaultAttempts {
  /** Returns how many attempts a message gets unless the user has chosen a number. */
  int defaultAttempts();
}
