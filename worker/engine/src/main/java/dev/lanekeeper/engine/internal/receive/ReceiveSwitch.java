package dev.lanekeeper.engine.internal.receive;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Pauses, resumes and stops the receive loops. Thread-safe. */
final class ReceiveSwitch {
  private final ClientWatchdog watchdog;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private boolean paused;

  /**
   * Creates the switch.
   *
   * @param watchdog the watchdog of receive calls, which must not count a pause as time without a
   *     response
   */
  ReceiveSwitch(ClientWatchdog watchdog) {
    this.watchdog = watchdog;
  }

  /** Waits while receiving is paused. Returns false once it is stopped. */
  synchronized boolean awaitRunning() throws InterruptedException {
    while (paused && !isStopped()) {
      wait();
    }
    return !isStopped();
  }

  synchronized void pause() {
    paused = true;
    watchdog.receiveEnded();
  }

  synchronized void resume() {
    watchdog.receiveEnded();
    paused = false;
    notifyAll();
  }

  synchronized void stop() {
    stopped.countDown();
    notifyAll();
  }

  boolean isStopped() {
    return stopped.getCount() == 0;
  }

  /** Waits before the next receive, unless receiving is stopped. */
  void sleep(Duration limit) throws InterruptedException {
    stopped.await(limit.toNanos(), TimeUnit.NANOSECONDS);
  }
}
