package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.api.EnvironmentException;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reports waiting for a connection as a failure of the database. During an outage, an application's
 * pool may let its callers wait for minutes, or forever, before it throws. Run by one thread.
 */
final class ConnectionWatch {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Supplier<Duration> waited;
  private final BooleanSupplier isPaused;
  private final CircuitBreaker.TaskReporter reporter;

  /**
   * Creates a watch that is not started yet.
   *
   * @param waited returns for how long the pool has provided no connection
   */
  ConnectionWatch(Supplier<Duration> waited, BooleanSupplier isPaused, CircuitBreaker breaker) {
    this.waited = waited;
    this.isPaused = isPaused;
    this.reporter = breaker.taskReporter();
  }

  void start(Threads threads) {
    var unused =
        threads
            .scheduler("connections", 1)
            .scheduleWithFixedDelay(this::check, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void check() {
    if (waited.get().compareTo(INTERVAL) < 0 || isPaused.getAsBoolean()) {
      reporter.succeeded();
    } else {
      reporter.failed(
          new EnvironmentException(
              "the pool provides no connection; the database is unavailable, or all connections are in use"));
    }
  }
}
