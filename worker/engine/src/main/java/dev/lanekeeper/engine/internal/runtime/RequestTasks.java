package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.common.jdbc.SqlDatabase;
import dev.lanekeeper.engine.internal.operate.request.AutomaticRedrives;
import dev.lanekeeper.engine.internal.operate.request.KnownTypes;
import dev.lanekeeper.engine.internal.operate.request.RequestActions;
import dev.lanekeeper.engine.internal.operate.request.RequestRunner;
import dev.lanekeeper.engine.internal.receive.CircuitBreaker;
import dev.lanekeeper.engine.internal.telemetry.GroupMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a worker's automatic redrives, and the requests that operators have stored in the database,
 * such as redrives and replays. Thread-safe.
 */
final class RequestTasks {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final Duration REDRIVE_INTERVAL = Duration.ofSeconds(5);

  private final RequestRunner runner;
  private final MaintenanceTask polling;
  private final Optional<MaintenanceTask> redriving;
  private final ScheduledExecutorService timer;
  private final AtomicInteger runningTasks = new AtomicInteger();

  /**
   * @param circuitBreaker the tasks are skipped while this circuit breaker is open
   */
  RequestTasks(
      Threads threads,
      SqlDatabase database,
      String consumerGroup,
      RequestActions actions,
      List<Duration> redriveAfter,
      Optional<KnownTypes> knownTypes,
      BooleanSupplier isPaused,
      GroupMetrics metrics,
      CircuitBreaker circuitBreaker,
      Consumer<Throwable> onFatal) {
    this.timer = threads.scheduler("request-timer", 2);
    this.runner = new RequestRunner(database, consumerGroup, isPaused);
    this.polling =
        new MaintenanceTask(
            "requests", List.of(() -> runner.poll(actions, onFatal)), circuitBreaker, onFatal);
    AutomaticRedrives redrives =
        new AutomaticRedrives(database.jdbi(), consumerGroup, runner, actions, redriveAfter);
    List<Runnable> steps = new ArrayList<>();
    knownTypes.ifPresent(types -> steps.add(() -> redrives.redriveKnownTypes(types)));
    if (!redriveAfter.isEmpty()) {
      steps.add(redrives::run);
      steps.add(() -> metrics.setExhaustedRedrives(redrives.exhausted()));
    }
    this.redriving =
        steps.isEmpty()
            ? Optional.empty()
            : Optional.of(new MaintenanceTask("parked groups", steps, circuitBreaker, onFatal));
  }

  void start() {
    schedule(polling, POLL_INTERVAL);
    redriving.ifPresent(task -> schedule(task, REDRIVE_INTERVAL));
  }

  private void schedule(Runnable task, Duration interval) {
    var unused =
        timer.scheduleWithFixedDelay(
            () -> runUnlessPaused(task),
            interval.toMillis(),
            interval.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /**
   * Runs a task unless the worker is paused or stopping. The task is counted as running before that
   * check, so that a paused worker cannot report itself as idle while the task is about to open a
   * transaction.
   */
  private void runUnlessPaused(Runnable task) {
    runningTasks.incrementAndGet();
    try {
      if (runner.mayRun()) {
        task.run();
      }
    } finally {
      runningTasks.decrementAndGet();
    }
  }

  /**
   * Returns the number of running requests. During a pause, 0 means that no transaction is open.
   */
  int running() {
    int finishingTasks = runner.mayRun() ? 0 : runningTasks.get();
    return Math.max(finishingTasks, runner.running());
  }

  /**
   * Stops each running request after its current message. Other workers continue the unfinished
   * requests.
   */
  void stop() {
    runner.shutdown();
    timer.shutdown();
  }

  /** Stops the requests, and waits until their current messages are finished. */
  void close(Duration timeout) throws InterruptedException {
    long start = System.nanoTime();
    stop();
    runner.close(timeout);
    timer.awaitTermination(timeout.toNanos() - (System.nanoTime() - start), TimeUnit.NANOSECONDS);
  }
}
