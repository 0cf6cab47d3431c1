package dev.lanekeeper.core.schedule;

import java.time.Duration;
import java.util.Deque;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs the periodic jobs of all consumers. Most jobs find nothing to do, so one thread takes those
 * that are due in turn. Further threads start only if jobs are still waiting a tick later. A job
 * may therefore wait for a database or a broker without delaying the others. Thread-safe.
 */
public final class Scheduler implements AutoCloseable {
  private static final Duration TICK = Duration.ofMillis(50);
  private static final Duration FAILURE_DELAY = Duration.ofSeconds(1);
  private static final int MAX_STARTS_PER_TICK = 4;

  private final Set<Job> jobs = ConcurrentHashMap.newKeySet();
  private final Deque<Runnable> due = new ConcurrentLinkedDeque<>();
  private final TimeSource time;
  private final ScheduledExecutorService timer;
  private final ExecutorService threads;

  /** Starts a scheduler whose threads' names have the given prefix. */
  public Scheduler(String prefix, TimeSource time) {
    this.time = time;
    Threads factory = new Threads(prefix);
    this.threads = factory.onDemand("job");
    this.timer = time.newTimer(factory.named("timer"));
    var _ = timer.scheduleWithFixedDelay(this::tick, 0, TICK.toNanos(), TimeUnit.NANOSECONDS);
  }

  public TimeSource time() {
    return time;
  }

  /** Returns the timer for retries and leases. Its tasks must never wait. */
  public ScheduledExecutorService timer() {
    return timer;
  }

  /** Returns an executor that gives each task a thread at once. */
  public ExecutorService threads() {
    return threads;
  }

  /** Runs a task together with the next jobs. */
  public void executeSoon(Runnable task) {
    due.addLast(task);
  }

  /**
   * Runs work repeatedly, never concurrently with itself, until it is cancelled. A failure goes to
   * the thread's handler, and does not end the job.
   *
   * @param isUrgent whether it goes ahead of other jobs that are due
   * @param interval returns the time from the end of a run to the start of the next
   */
  public Job repeat(boolean isUrgent, Supplier<Duration> interval, Runnable work) {
    Job job = new Job(isUrgent, interval, work);
    jobs.add(job);
    return job;
  }

  private void tick() {
    int waiting = due.size();
    jobs.forEach(Job::enqueueIfDue);
    for (int i = 0; i < Math.min(waiting + 1, MAX_STARTS_PER_TICK) && !due.isEmpty(); i++) {
      threads.execute(() -> {
        for (Runnable next = due.pollFirst(); next != null; next = due.pollFirst()) {
          next.run();
        }
      });
    }
  }

  /** Starts no further job. Interrupts none, because that can close an embedded database. */
  @Override
  public void close() {
    timer.shutdownNow();
    threads.shutdown();
  }

  /** Periodic work. */
  public final class Job {
    private final boolean isUrgent;
    private final Supplier<Duration> interval;
    private final Runnable work;
    private long dueAt = time.nanoTime();
    private boolean isRequested;
    private boolean isEnqueued;
    private @Nullable Thread runner;

    private Job(boolean isUrgent, Supplier<Duration> interval, Runnable work) {
      this.isUrgent = isUrgent;
      this.interval = interval;
      this.work = work;
    }

    private synchronized void enqueueIfDue() {
      if (!isEnqueued && (isRequested || time.nanoTime() - dueAt >= 0)) {
        isEnqueued = true;
        if (isUrgent) {
          due.addFirst(this::run);
        } else {
          due.addLast(this::run);
        }
      }
    }

    private void run() {
      Duration delay = Duration.ZERO;
      try {
        // A job with an interval below the tick keeps its thread.
        while (delay.compareTo(TICK) < 0 && begin()) {
          LockSupport.parkNanos(delay.toNanos());
          work.run();
          delay = interval.get();
        }
      } catch (RuntimeException | Error failure) {
        delay = FAILURE_DELAY;
        throw failure;
      } finally {
        end(delay);
      }
    }

    private synchronized boolean begin() {
      runner = Thread.currentThread();
      isRequested = false;
      return jobs.contains(this);
    }

    private synchronized void end(Duration delay) {
      Thread.interrupted(); // The thread's next job was not meant.
      runner = null;
      isEnqueued = false;
      dueAt = time.nanoTime() + delay.minus(TICK.dividedBy(2)).toNanos();
      notifyAll();
    }

    /** Runs the job again without waiting for its interval. */
    public synchronized void request() {
      isRequested = true;
    }

    /** Starts no further run. */
    @SuppressWarnings("Interruption") // Synchronized, so the thread still runs this job.
    public synchronized void cancel(boolean interrupts) {
      jobs.remove(this);
      if (interrupts && runner != null) {
        runner.interrupt();
      }
    }

    /** Waits for the end of the current run, at most until the deadline. */
    public synchronized void awaitEnd(Deadline deadline) throws InterruptedException {
      while (runner != null && !deadline.remaining().isZero()) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline.remaining().toNanos());
      }
    }
  }
}
