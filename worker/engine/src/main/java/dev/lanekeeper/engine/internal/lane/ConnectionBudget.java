package dev.lanekeeper.engine.internal.lane;

import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Limits the connections that the handlers of several consumers take from one pool. An idle
 * consumer holds none back. A consumer without any connection may exceed the budget by one, so that
 * slow messages of the others cannot stop it. Thread-safe.
 */
public final class ConnectionBudget {
  private final ReentrantLock lock = new ReentrantLock(true);
  private final Condition released = lock.newCondition();
  private int used;

  /** Returns the share of a consumer that has its pool to itself. */
  public static Share unlimited() {
    return new ConnectionBudget().share(Integer.MAX_VALUE, Integer.MAX_VALUE);
  }

  /**
   * Returns the share of one consumer.
   *
   * @param budget how many connections all consumers may use together
   * @param limit how many they never exceed
   */
  public Share share(int budget, int limit) {
    return new Share(budget, limit);
  }

  /** The connections of one consumer. Thread-safe. */
  public final class Share {
    private final int budget;
    private final int limit;
    private int own;

    private Share(int budget, int limit) {
      this.budget = budget;
      this.limit = limit;
    }

    /** Waits until the consumer may use another connection. */
    void acquire() {
      lock.lock();
      try {
        while (used >= (own == 0 ? limit : budget)) {
          released.awaitUninterruptibly();
        }
        used++;
        own++;
      } finally {
        lock.unlock();
      }
    }

    void release() {
      lock.lock();
      try {
        used--;
        own--;
        released.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }
}
