package dev.lanekeeper.core.schedule;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Creates and shuts down the executors of one owner. Their threads are daemons, which start when
 * there is work. Thread-safe.
 */
public final class Threads {
  /** How long a thread waits for further work before it ends. */
  private static final int KEEP_ALIVE_SECONDS = 10;

  private final String prefix;
  private final List<ExecutorService> executors = new CopyOnWriteArrayList<>();

  /** Creates a factory for threads whose names start with the prefix. */
  public Threads(String prefix) {
    this.prefix = prefix;
  }

  /**
   * Creates the pool that runs handlers. Its task queue needs no limit, because the number of
   * received messages bounds it. After its shutdown, waiting messages stay unacknowledged.
   */
  public ThreadPoolExecutor handlers(int size) {
    ThreadPoolExecutor pool =
        new ThreadPoolExecutor(
            size,
            size,
            KEEP_ALIVE_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            named("handler"),
            new ThreadPoolExecutor.DiscardPolicy());
    pool.allowCoreThreadTimeOut(true);
    executors.add(pool);
    return pool;
  }

  /** Creates an executor in which no task waits for a thread. */
  public ExecutorService onDemand(String name) {
    ExecutorService pool =
        new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            KEEP_ALIVE_SECONDS,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            named(name));
    executors.add(pool);
    return pool;
  }

  /**
   * Shuts all executors down, and interrupts the threads that are still running at the deadline.
   */
  public void close(Deadline deadline) {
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

  public ThreadFactory named(String name) {
    return Thread.ofPlatform().daemon().name(prefix + name + "-", 1).factory();
  }
}
