package dev.lanekeeper.engine.internal.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Creates and shuts down the executors of one worker. Their threads are daemons. Thread-safe. */
final class Threads {
  private final String prefix;
  private final List<ExecutorService> executors = new CopyOnWriteArrayList<>();

  /** Creates a factory for threads whose names start with the prefix. */
  Threads(String prefix) {
    this.prefix = prefix;
  }

  /**
   * Creates the pool that runs handlers. Its task queue needs no limit, because the number of
   * received messages bounds it. After its shutdown, waiting messages stay unacknowledged.
   */
  ThreadPoolExecutor handlers(int size) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            size,
            size,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named("handler"),
            new ThreadPoolExecutor.DiscardPolicy());
    executors.add(pool);
    return pool;
  }

  /**
   * Creates a scheduler. A task that may wait for the database or the broker needs its own thread.
   */
  ScheduledExecutorService scheduler(String name, int size) {
    ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(size, named(name));
    scheduler.setRemoveOnCancelPolicy(true);
    executors.add(scheduler);
    return scheduler;
  }

  /**
   * Shuts all executors down, and interrupts the threads that are still running at the deadline.
   */
  void close(Deadline deadline) {
    executors.forEach(ExecutorService::shutdown);
    try {
      for (ExecutorService executor : executors) {
        executor.awaitTermination(deadline.remaining().toNanos(), TimeUnit.NANOSECONDS);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    executors.forEach(ExecutorService::shutdownNow);
  }

  ThreadFactory named(String name) {
    AtomicInteger number = new AtomicInteger();
    return task -> {
      Thread thread = new Thread(task, prefix + name + "-" + number.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }
}
