package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.engine.internal.message.ErrorText;
import dev.lanekeeper.engine.internal.process.failure.CircuitBreaker;
import dev.lanekeeper.engine.internal.process.failure.FailureClassifier;
import dev.lanekeeper.engine.internal.process.failure.UnusableTablesException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Runs the periodic tasks of a worker on two executors. One has a thread for each urgent task, and
 * the background tasks share the other. Thread-safe.
 */
final class Housekeeping {
  private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

  /** Three background tasks can wait long for a handler or the broker. One thread then remains. */
  static final int BACKGROUND_THREADS = 4;

  private final FailureClassifier classifier = new FailureClassifier();
  private final AtomicInteger running = new AtomicInteger();
  private final List<Runner> runners;
  private final ScheduledExecutorService urgent;
  private final ScheduledExecutorService background;
  private final BooleanSupplier isPaused;
  private final CircuitBreaker circuitBreaker;
  private final Consumer<Throwable> onFatal;

  Housekeeping(
      List<Task> tasks,
      Threads threads,
      BooleanSupplier isPaused,
      CircuitBreaker circuitBreaker,
      Consumer<Throwable> onFatal) {
    this.urgent =
        threads.scheduler("urgent", (int) tasks.stream().filter(task -> task.isUrgent).count());
    this.background = threads.scheduler("background", BACKGROUND_THREADS);
    this.isPaused = isPaused;
    this.circuitBreaker = circuitBreaker;
    this.onFatal = onFatal;
    this.runners =
        tasks.stream().map(task -> new Runner(task, circuitBreaker.taskReporter())).toList();
  }

  void start() {
    runners.forEach(runner -> runner.schedule(Duration.ZERO));
  }

  /** Runs each task once, in the calling thread. */
  void runOnce() {
    runners.forEach(Runner::run);
  }

  /** Returns how many tasks are still running although the worker is paused. */
  int runningInPause() {
    return isPaused.getAsBoolean() ? running.get() : 0;
  }

  /**
   * Ends the tasks, and runs their last steps in the order of the table. Each step leaves half of
   * the remaining time to later ones. Work that is unfinished after the limit is interrupted.
   */
  void stop(Duration limit) throws InterruptedException {
    Deadline deadline = Deadline.after(limit, System::nanoTime);
    runners.forEach(Runner::cancel);
    List<Runner> finishing =
        runners.stream().filter(runner -> runner.task.lastStep.isPresent()).toList();
    try {
      for (int i = 0; i < finishing.size(); i++) {
        finishing.get(i).finish(deadline.remaining().dividedBy(i < finishing.size() - 1 ? 2 : 1));
      }
      for (ExecutorService executor : List.of(urgent, background)) {
        executor.shutdown();
        executor.awaitTermination(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
      }
    } finally {
      urgent.shutdownNow();
      background.shutdownNow();
    }
  }

  /** The schedule and the failures of one task. The task's monitor is held while it runs. */
  private final class Runner {
    private final Task task;
    private final CircuitBreaker.TaskReporter reporter;
    private Future<?> next = CompletableFuture.completedFuture(true);
    private volatile boolean isCancelled;
    private boolean isFailing;

    Runner(Task task, CircuitBreaker.TaskReporter reporter) {
      this.task = task;
      this.reporter = reporter;
    }

    synchronized void schedule(Duration delay) {
      if (!isCancelled) {
        Runnable repetition =
            () -> {
              run();
              schedule(task.interval.get());
            };
        next =
            (task.isUrgent ? urgent : background)
                .schedule(repetition, delay.toNanos(), TimeUnit.NANOSECONDS);
      }
    }

    synchronized void cancel() {
      isCancelled = true;
      next.cancel(task.isInterruptible);
    }

    void run() {
      synchronized (task) {
        if (isSuspended() || !task.condition.getAsBoolean()) {
          reporter.succeeded();
          return;
        }
        // Count the task before checking again. Otherwise a paused worker could report itself as
        // idle while the task is about to open a transaction.
        int count = task.runsAlways ? 0 : 1;
        running.addAndGet(count);
        try {
          if (!isSuspended()) {
            runSteps();
          }
        } catch (Error failure) {
          onFatal.accept(failure);
          throw failure;
        } finally {
          running.addAndGet(-count);
        }
      }
    }

    private boolean isSuspended() {
      return isCancelled
          || (!task.runsAlways && (isPaused.getAsBoolean() || circuitBreaker.suspendsWork()));
    }

    private void runSteps() {
      boolean failed = false;
      for (Runnable step : task.steps) {
        try {
          step.run();
        } catch (RuntimeException failure) {
          Throwable cause = UnusableTablesException.explain(failure);
          if (task.runsAlways) {
            boolean isExpected =
                isPaused.getAsBoolean()
                    || classifier.classify(cause) == FailureClassifier.Kind.ENVIRONMENT;
            log.atLevel(isExpected ? Level.DEBUG : Level.WARN)
                .log("cannot check for {}; retrying: {}", task.name, ErrorText.brief(failure));
          } else if (classifier.isOutage(cause)) {
            reporter.failed(cause);
            return;
          } else {
            if (!isFailing && !failed) {
              log.warn(
                  "{} cannot be processed at the moment; retrying: {}",
                  task.name,
                  ErrorText.brief(cause));
            }
            failed = true;
          }
        }
      }
      reporter.succeeded();
      if (isFailing && !failed) {
        log.info("{} are processed again", task.name);
      }
      isFailing = failed;
    }

    void finish(Duration timeout) throws InterruptedException {
      Future<?> step =
          (task.isUrgent ? urgent : background)
              .submit(
                  () -> {
                    synchronized (task) {
                      task.lastStep.orElseThrow().run();
                    }
                  });
      try {
        step.get(Math.min(timeout.toNanos(), task.lastStepTimeout.toNanos()), TimeUnit.NANOSECONDS);
      } catch (ExecutionException | TimeoutException failure) {
        log.debug("the last step for {} has not succeeded", task.name, failure);
      }
    }
  }
}
