package dev.lanekeeper.core.consumer;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * A periodic task of a consumer. {@link Housekeeping} runs it, never concurrently with itself. By
 * default a task is skipped during a pause or an outage, and its database failures can open the
 * circuit breaker. Configure it before it starts.
 */
public final class Task {
  public static final Duration SECOND = Duration.ofSeconds(1);

  /** The subject of the work, such as "deferred messages", for log lines. */
  final String name;

  /** Whether the task goes ahead of other tasks that are due. */
  final boolean isUrgent;

  final Supplier<Duration> interval;
  final List<Runnable> steps;
  BooleanSupplier condition = () -> true;
  IntSupplier startedWork = () -> 0;
  boolean runsAlways;
  boolean isInterruptible;
  Optional<Runnable> lastStep = Optional.empty();
  Duration lastStepTimeout = Duration.ofDays(1);

  /**
   * Creates a task.
   *
   * @param interval returns the time from the end of a run to the start of the next
   * @param steps a step that fails does not prevent the others, unless the database is unavailable
   */
  Task(String name, boolean isUrgent, Supplier<Duration> interval, Runnable... steps) {
    this.name = name;
    this.isUrgent = isUrgent;
    this.interval = interval;
    this.steps = List.of(steps);
  }

  public static Task urgent(String name, Duration interval, Runnable... steps) {
    return new Task(name, true, () -> interval, steps);
  }

  public static Task background(String name, Duration interval, Runnable... steps) {
    return new Task(name, false, () -> interval, steps);
  }

  /** Skips the task while it has no work. The condition must not block. */
  public Task onlyIf(BooleanSupplier hasWork) {
    condition = hasWork;
    return this;
  }

  /** Runs the task during pauses and outages too. Its failures are only logged. */
  public Task always() {
    runsAlways = true;
    return this;
  }

  /** Makes a pause wait for the work that the task has started in other threads. */
  public Task counting(IntSupplier running) {
    startedWork = running;
    return this;
  }

  /** Lets a stopping worker interrupt the task instead of waiting for it. */
  Task interruptible() {
    isInterruptible = true;
    return this;
  }

  /** Adds a step that runs once when the worker stops, after the task's last run. */
  Task atStop(Runnable step) {
    lastStep = Optional.of(step);
    return this;
  }

  Task atStop(Runnable step, Duration timeout) {
    lastStepTimeout = timeout;
    return atStop(step);
  }
}
