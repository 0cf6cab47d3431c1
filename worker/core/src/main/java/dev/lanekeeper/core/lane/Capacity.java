package dev.lanekeeper.core.lane;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * The only count of what the handlers of a consumer occupy: threads and connections. The unit is a
 * task, such as one transaction, however many groups share it. Thread-safe.
 *
 * <p>Deferring messages unblocks their queue, which helps only if a handler is free for further
 * messages. A {@link Submission} therefore measures its delay in the time during which one was
 * idle.
 */
public final class Capacity {
  /**
   * The connections that the handlers of several consumers take from one pool. It is their common
   * lock.
   */
  public static final class Pool {
    private final Deque<Waiter> waiters = new ArrayDeque<>();
    private int used;
  }

  /**
   * A consumer's part of a pool. An idle consumer holds no connection back.
   *
   * @param budget how many connections all consumers may use together
   * @param limit up to this total, a consumer without any connection may exceed the budget, so that
   *     slow messages of the others cannot stop it
   */
  public record Share(Pool pool, int budget, int limit) {
    /** Returns the share of a consumer that has its pool to itself. */
    public static Share unlimited() {
      return new Share(new Pool(), Integer.MAX_VALUE, Integer.MAX_VALUE);
    }
  }

  /** About the time from one receive of a queue to the next, if its messages must be deferred. */
  private static final Duration SUPPLY_TIME = Duration.ofMillis(250);

  private record Waiter(Capacity consumer, Semaphore granted) {}

  private final int handlers;
  private final int maxConnections;
  private final Share share;
  private final Pool pool;
  private final LongSupplier nanoTime;
  private int queued;
  private int running;
  private int connections;
  private int stalled;
  private int throttled;
  private int unrecorded;
  private boolean wasIdle = true;
  private long idleNanos;
  private long updatedAt;
  private double recentEnds;
  private long lastEnd;

  Capacity(int handlers, int maxConnections, Share share, LongSupplier nanoTime) {
    this.handlers = handlers;
    this.maxConnections = maxConnections;
    this.share = share;
    this.pool = share.pool();
    this.nanoTime = nanoTime;
    this.updatedAt = nanoTime.getAsLong();
    this.lastEnd = updatedAt;
  }

  int handlers() {
    return handlers;
  }

  /** Counts a task that waits for a thread. */
  void enqueue() {
    change(() -> queued++);
  }

  /** Waits for a connection, and counts a queued task as running. */
  void start() {
    acquireConnection();
    dequeue();
  }

  private void dequeue() {
    change(() -> {
      queued--;
      running++;
    });
  }

  /** Ends a running task, which has released its connection. */
  void end() {
    change(() -> {
      running--;
      recentEnds = recentEnds() + 1;
      lastEnd = updatedAt;
    });
  }

  /** Returns whether tasks are queued, and no other consumer waits for a connection. */
  boolean hasBacklog() {
    synchronized (pool) {
      return queued > 0 && pool.waiters.stream().allMatch(waiter -> equals(waiter.consumer()));
    }
  }

  /** Ends a running task, and starts a queued one with its thread and connection. */
  void startSuccessor() {
    synchronized (pool) {
      end();
      dequeue();
    }
  }

  /** Returns about how many tasks have ended within the {@link #SUPPLY_TIME}. */
  private double recentEnds() {
    return recentEnds * Math.exp((double) (lastEnd - nanoTime.getAsLong()) / SUPPLY_TIME.toNanos());
  }

  /** Returns how many handlers are idle, or should be by the time that further messages arrive. */
  int demand() {
    synchronized (pool) {
      return Math.min(handlers, idleHandlers() + (int) recentEnds());
    }
  }

  /** Waits until the consumer may use another connection. Those that wait are served in order. */
  void acquireConnection() {
    Semaphore granted = new Semaphore(0);
    change(() -> {
      pool.waiters.addLast(new Waiter(this, granted));
      grantConnections();
    });
    granted.acquireUninterruptibly();
  }

  void releaseConnection() {
    change(() -> {
      connections--;
      pool.used--;
      grantConnections();
    });
  }

  private void grantConnections() {
    for (Iterator<Waiter> waiters = pool.waiters.iterator(); waiters.hasNext(); ) {
      Waiter waiter = waiters.next();
      if (waiter.consumer().freeConnections() > 0) {
        waiters.remove();
        waiter.consumer().connections++;
        pool.used++;
        waiter.granted().release();
      }
    }
  }

  private int freeConnections() {
    int shared =
        Math.max(share.budget() - pool.used, connections == 0 && pool.used < share.limit() ? 1 : 0);
    return Math.min(maxConnections - connections, shared);
  }

  /** Sets the number of lanes that wait to retry after a failure that may be an outage. */
  void setStalled(int lanes) {
    change(() -> stalled = lanes);
  }

  /** Adjusts the number of handlers that wait for the rate limit. */
  void addThrottled(int change) {
    change(() -> throttled += change);
  }

  /** Adjusts the number of listener calls that wait for their record without a thread. */
  void addUnrecorded(int change) {
    change(() -> unrecorded += change);
  }

  /** Returns the number of running tasks. */
  int running() {
    synchronized (pool) {
      return running;
    }
  }

  /** Returns how many more tasks could run now. */
  int idleHandlers() {
    synchronized (pool) {
      boolean isLimited = throttled > 0 || freeConnections() <= queued;
      return isLimited ? 0 : Math.max(0, handlers - running - queued - stalled - unrecorded);
    }
  }

  /** Returns the total time during which a handler was idle, and no task was waiting to start. */
  Duration idleTime() {
    synchronized (pool) {
      change(() -> {}); // Another consumer may have changed the pool.
      return Duration.ofNanos(idleNanos);
    }
  }

  private void change(Runnable update) {
    synchronized (pool) {
      long now = nanoTime.getAsLong();
      idleNanos += wasIdle ? now - updatedAt : 0;
      updatedAt = now;
      update.run();
      // If a task is queued although a handler is idle, the processors are the limit.
      wasIdle = idleHandlers() > 0 && queued == 0;
    }
  }
}
