package dev.lanekeeper.engine.internal.simulation;

import dev.lanekeeper.core.schedule.TimeSource;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Delayed;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The time of one simulated process. Its timers run only in {@link #runDueTasks}. Thread-safe. */
final class SteppedTime implements TimeSource {
  private final List<Task> tasks = new CopyOnWriteArrayList<>();
  private final LongSupplier clock;

  SteppedTime(LongSupplier clock) {
    this.clock = clock;
  }

  @Override
  public long nanoTime() {
    return clock.getAsLong();
  }

  @Override
  public Instant now() {
    return timeOfDay(clock);
  }

  /** Returns the time of the {@link ShiftedDatabase}: the real one, plus all steps. */
  static Instant timeOfDay(LongSupplier clock) {
    return Instant.now().plusNanos(clock.getAsLong());
  }

  @Override
  public ScheduledExecutorService newTimer(ThreadFactory threads) {
    return new SteppedTimer();
  }

  /** Runs each task that is due once, in the calling thread. */
  void runDueTasks() {
    tasks.removeIf(Task::hasEnded);
    tasks.forEach(Task::runIfDue);
  }

  /** Has the two methods that the engine uses. Any other fails, because it gets no thread. */
  private final class SteppedTimer extends ScheduledThreadPoolExecutor {
    SteppedTimer() {
      super(
          1,
          _ -> {
            throw new UnsupportedOperationException("this task would run in real time");
          });
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable work, long delay, TimeUnit unit) {
      return scheduleWithFixedDelay(work, delay, 0, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(
        Runnable work, long delay, long interval, TimeUnit unit) {
      Task task = new Task(this, work, unit.toNanos(delay), unit.toNanos(interval));
      tasks.add(task);
      return task;
    }
  }

  private final class Task extends FutureTask<Boolean> implements ScheduledFuture<Boolean> {
    private final ExecutorService timer;
    private final long interval;
    private volatile long dueAt;

    Task(ExecutorService timer, Runnable work, long delay, long interval) {
      super(work, true);
      this.timer = timer;
      this.interval = interval;
      this.dueAt = nanoTime() + delay;
    }

    boolean hasEnded() {
      return isDone() || timer.isShutdown();
    }

    void runIfDue() {
      if (nanoTime() >= dueAt) {
        dueAt = nanoTime() + interval;
        if (interval > 0) {
          runAndReset();
        } else {
          run();
        }
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(dueAt - nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
