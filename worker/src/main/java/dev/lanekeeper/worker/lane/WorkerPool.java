package dev.lanekeeper.worker.lane;

import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;

/**
 * Runs a limited number of tasks at once. A caller that would otherwise wait may run its task
 * itself, which saves two context switches. Thread-safe.
 */
final class WorkerPool {
  private final ThreadPoolExecutor threads;
  private final Consumer<Throwable> onFatal;
  private final int size;
  private final Semaphore permits;

  /**
   * @param threads a dedicated pool, whose size is the limit
   * @param onFatal receives the exceptions of tasks. They do not reach the caller, which could
   *     otherwise answer the broker for an unsettled message
   */
  WorkerPool(ThreadPoolExecutor threads, Consumer<Throwable> onFatal) {
    this.threads = threads;
    this.onFatal = onFatal;
    this.size = threads.getMaximumPoolSize();
    this.permits = new Semaphore(size);
  }

  /** Runs a task in the pool as soon as a permit is free. */
  void run(Runnable task) {
    threads.execute(
        () -> {
          permits.acquireUninterruptibly(); // A calling thread may hold the permit.
          runWithPermit(task);
        });
  }

  /**
   * Runs a task in the calling thread. Returns false if no permit is free, or other threads wait
   * for one.
   */
  boolean runHere(Runnable task) {
    boolean free = !permits.hasQueuedThreads() && permits.tryAcquire();
    if (free) {
      runWithPermit(task);
      Thread.interrupted(); // Clears a handler's interrupt, as a thread pool would.
    }
    return free;
  }

  private void runWithPermit(Runnable task) {
    try {
      task.run();
    } catch (Throwable failure) {
      onFatal.accept(failure);
    } finally {
      permits.release();
    }
  }

  /** Returns the number of running tasks. */
  int busy() {
    return size - permits.availablePermits();
  }
}
