package dev.lanekeeper.core.receive;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * A monotonic clock and scheduler that the test advances manually. Periodic tasks run on the test's
 * thread.
 */
final class ManualTimer extends ScheduledThreadPoolExecutor {
  private final List<PeriodicTask> tasks = new ArrayList<>();
  private volatile long now = Long.MAX_VALUE - TimeUnit.SECONDS.toNanos(15); // Tests overflow.

  ManualTimer() {
    super(1);
  }

  private static final class PeriodicTask {
    private final Runnable task;
    private final ScheduledFuture<?> handle;
    private final long delayNanos;
    private long next;

    PeriodicTask(Runnable task, ScheduledFuture<?> handle, long delayNanos, long next) {
      this.task = task;
      this.handle = handle;
      this.delayNanos = delayNanos;
      this.next = next;
    }
  }

  long nanoTime() {
    return now;
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long initialDelay, long delay, TimeUnit unit) {
    ScheduledFuture<?> handle = schedule(() -> {}, 1, TimeUnit.DAYS);
    tasks.add(
        new PeriodicTask(task, handle, unit.toNanos(delay), now + unit.toNanos(initialDelay)));
    return handle;
  }

  /** Advances the clock and runs each task at its scheduled time. */
  void advance(Duration time) {
    long end = now + time.toNanos();
    while (end - now > 0) {
      advanceWithoutRunningTasks(
          Duration.ofNanos(Math.min(end - now, Duration.ofMillis(1).toNanos())));
      for (PeriodicTask periodic : tasks) {
        if (!periodic.handle.isCancelled() && periodic.next - now <= 0) {
          periodic.next = now + periodic.delayNanos;
          periodic.task.run();
        }
      }
    }
  }

  /** Advances the clock as if the process were suspended. */
  void advanceWithoutRunningTasks(Duration time) {
    synchronized (this) {
      now += time.toNanos();
    }
  }
}
