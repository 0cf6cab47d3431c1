package dev.lanekeeper.core.consumer;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.message.ErrorText;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import dev.lanekeeper.core.process.failure.FailureClassifier;
import dev.lanekeeper.core.process.failure.UnusableTablesException;
import dev.lanekeeper.core.schedule.Deadline;
import dev.lanekeeper.core.schedule.Scheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Runs the periodic tasks of a consumer on the scheduler of the process. Thread-safe. */
final class Housekeeping {
  private static final Logger log = LoggerFactory.getLogger(Housekeeping.class);

  private final FailureClassifier classifier = new FailureClassifier();
  private final AtomicInteger running = new AtomicInteger();
  private final List<Runner> runners = new CopyOnWriteArrayList<>();
  private final Scheduler scheduler;
  private final Map<Task, Scheduler.Job> jobs = new ConcurrentHashMap<>();
  private final List<Future<?>> lastSteps = new ArrayList<>();
  private final Gate gate;
  private final CircuitBreaker circuitBreaker;
  private final Consumer<Throwable> onFatal;
  private volatile boolean isStopping;

  Housekeeping(
      Scheduler scheduler, Gate gate, CircuitBreaker circuitBreaker, Consumer<Throwable> onFatal) {
    this.scheduler = scheduler;
    this.gate = gate;
    this.circuitBreaker = circuitBreaker;
    this.onFatal = onFatal;
  }

  void start(List<Task> tasks) {
    tasks.forEach(
        task -> jobs.put(task, scheduler.repeat(task.isUrgent, task.interval, add(task))));
  }

  /** Adds a task, and returns one run of it. */
  Runnable add(Task task) {
    Runner runner = new Runner(task, circuitBreaker.taskReporter());
    runners.add(runner);
    return runner;
  }

  /**
   * Returns how much work the tasks have started, or how many still run although the worker is
   * paused.
   */
  int running() {
    int started = runners.stream().mapToInt(runner -> runner.task.startedWork.getAsInt()).sum();
    return Math.max(started, gate.state().isPaused() ? running.get() : 0);
  }

  /**
   * Ends the tasks, and runs their last steps in their order. Each step leaves half of the
   * remaining time to later ones. Work that is unfinished after the limit is interrupted.
   */
  void stop(Duration limit) throws InterruptedException {
    Deadline deadline = Deadline.after(limit, scheduler.time()::nanoTime);
    isStopping = true;
    jobs.forEach((task, job) -> job.cancel(task.isInterruptible));
    List<Runner> finishing =
        runners.stream().filter(runner -> runner.task.lastStep.isPresent()).toList();
    try {
      for (int i = 0; i < finishing.size(); i++) {
        finishing.get(i).finish(deadline.remaining().dividedBy(i < finishing.size() - 1 ? 2 : 1));
      }
      for (Scheduler.Job job : jobs.values()) {
        job.awaitEnd(deadline);
      }
      for (Future<?> step : lastSteps) {
        await(step, deadline.remaining());
      }
    } finally {
      abort();
    }
  }

  /** Ends the tasks at once. */
  @SuppressWarnings("Interruption") // The time for a clean end is over.
  void abort() {
    jobs.values().forEach(job -> job.cancel(true));
    lastSteps.forEach(step -> step.cancel(true));
  }

  private static void await(Future<?> step, Duration timeout) throws InterruptedException {
    try {
      step.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException | TimeoutException failure) {
      log.debug("a last step has not succeeded", failure);
    }
  }

  /** The failures of one task. The task's monitor is held while it runs. */
  private final class Runner implements Runnable {
    private final Task task;
    private final CircuitBreaker.TaskReporter reporter;

    private boolean isFailing;

    Runner(Task task, CircuitBreaker.TaskReporter reporter) {
      this.task = task;
      this.reporter = reporter;
    }

    @Override
    public void run() {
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
      return isStopping || (!task.runsAlways && !gate.state().maintains());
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
                gate.state().isPaused()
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
          scheduler
              .threads()
              .submit(() -> {
                synchronized (task) {
                  task.lastStep.orElseThrow().run();
                }
              });
      lastSteps.add(step);
      await(step, Collections.min(List.of(timeout, task.lastStepTimeout)));
    }
  }
}
