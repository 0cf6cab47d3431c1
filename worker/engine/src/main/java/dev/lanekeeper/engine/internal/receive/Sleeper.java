package dev.lanekeeper.engine.internal.receive;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Blocks the calling thread. Tests replace it to avoid waiting. */
@FunctionalInterface
interface Sleeper {

  void sleep(Duration duration) throws InterruptedException;

  /** Returns a sleeper that follows a timer's clock. */
  static Sleeper on(ScheduledExecutorService timer) {
    return time -> {
      CountDownLatch over = new CountDownLatch(1);
      var unused = timer.schedule(over::countDown, time.toNanos(), TimeUnit.NANOSECONDS);
      over.await();
    };
  }
}
