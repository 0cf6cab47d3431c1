package dev.lanekeeper.localbroker;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Polls for asynchronous changes for which RocketMQ has no notification. */
final class Poll {
  private static final long POLL_INTERVAL_MILLIS = 20;

  /**
   * A condition on the state of the RocketMQ servers. An exception counts as false, because
   * RocketMQ throws for resources that are not ready.
   */
  @FunctionalInterface
  interface Condition {
    boolean test() throws Exception;
  }

  private Poll() {}

  /** Waits until the condition holds. Returns false after the timeout. */
  static boolean until(Duration timeout, Condition condition) throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    CountDownLatch never = new CountDownLatch(1);
    while (!holds(condition)) {
      if (System.nanoTime() > deadline
          || never.await(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        return false;
      }
    }
    return true;
  }

  private static boolean holds(Condition condition) {
    try {
      return condition.test();
    } catch (Exception e) {
      return false;
    }
  }
}
