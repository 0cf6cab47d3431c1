package dev.lanekeeper.worker.cli;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Creates the executors of a worker. Their threads are daemons, so the process ends with its main
 * thread.
 */
final class Threads {
  private Threads() {}

  /** Creates the pool that runs handlers. */
  static ThreadPoolExecutor handlers(int number) {
    return new ThreadPoolExecutor(
        number,
        number,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(), // Bounded by the number of received messages.
        named("handler"));
  }

  /** Wakes lanes and extends leases; its tasks are short and never wait. */
  static ScheduledExecutorService timer() {
    ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, named("timer"));
    timer.setRemoveOnCancelPolicy(true);
    return timer;
  }

  /** Creates the executor for maintenance tasks, which may wait for the database. */
  static ScheduledExecutorService maintenance() {
    return new ScheduledThreadPoolExecutor(1, named("upkeep"));
  }

  /** Creates the executor for recovery, which may wait for the database or the broker. */
  static ScheduledExecutorService recovery() {
    return new ScheduledThreadPoolExecutor(1, named("recovery"));
  }

  /** Takes over deferred messages on one thread, and watches handlers on the other. */
  static ScheduledExecutorService lanes() {
    return new ScheduledThreadPoolExecutor(2, named("lanes"));
  }

  /** Asks whether the consumer group is paused, and may wait for the database. */
  static ScheduledExecutorService pause() {
    return new ScheduledThreadPoolExecutor(1, named("pause"));
  }

  /** Polls for requests on one thread, and waits for automatic redrives on the other. */
  static ScheduledExecutorService requests() {
    return new ScheduledThreadPoolExecutor(2, named("request-timer"));
  }

  /** Asks the broker for its backlog, and may wait for the answer. */
  static ScheduledExecutorService backlog() {
    return new ScheduledThreadPoolExecutor(1, named("backlog"));
  }

  /** Applies stored unordered deliveries, and may wait for the database. */
  static ScheduledExecutorService order() {
    return new ScheduledThreadPoolExecutor(1, named("order"));
  }

  /** Checks for lost commits, and may wait for the database or the broker. */
  static ScheduledExecutorService checkpoints() {
    return new ScheduledThreadPoolExecutor(1, named("checkpoints"));
  }

  private static ThreadFactory named(String name) {
    AtomicInteger number = new AtomicInteger();
    return task -> {
      Thread thread = new Thread(task, name + "-" + number.incrementAndGet());
      thread.setDaemon(true);
      return thread;
    };
  }
}
