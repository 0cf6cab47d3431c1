package dev.lanekeeper.core.receive;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Pauses, resumes and stops the receive calls of a receiver. Thread-safe. */
final class ReceiveSwitch {

  private final ClientWatchdog watchdog;
  private final ScheduledExecutorService timer;
  private volatile boolean stopped;
  private boolean paused;
  private int openCalls;

  /**
   * Creates the switch.
   *
   * @param watchdog the watchdog of receive calls, which must not count a pause as time without a
   *     response
   */
  ReceiveSwitch(ClientWatchdog watchdog, ScheduledExecutorService timer) {
    this.timer = timer;
    this.watchdog = watchdog;
  }

  /** Waits while receiving is paused. Returns false once it is stopped. */
  synchronized boolean awaitRunning() throws InterruptedException {
    while (paused && !isStopped()) {
      wait();
    }
    return !isStopped();
  }

  /** Returns whether receiving is neither paused nor stopped. */
  synchronized boolean isRunning() {
    return !paused && !stopped;
  }

  /**
   * Returns whether a receive call may start. Neither a pause nor a stop cancels it afterwards, and
   * the caller must {@link #endCall end} it.
   */
  synchronized boolean startCall() {
    if (!isRunning()) {
      return false;
    }
    watchdog.receiveStarted();
    openCalls++;
    return true;
  }

  /** Notes that a call has failed, or that the dispatcher has its messages. */
  synchronized void endCall() {
    openCalls--;
  }

  synchronized boolean hasOpenCalls() {
    return openCalls > 0;
  }

  void callAnswered() {
    watchdog.receiveEnded();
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
    stopped = true;
    notifyAll();
  }

  boolean isStopped() {
    return stopped;
  }

  /** Waits for the given time, unless receiving is stopped. */
  synchronized void sleep(Duration limit) throws InterruptedException {
    if (isStopped()) {
      return;
    }
    AtomicBoolean isOver = new AtomicBoolean();
    var _ = timer.schedule(() -> wake(isOver), limit.toNanos(), TimeUnit.NANOSECONDS);
    while (!isOver.get() && !isStopped()) {
      wait();
    }
  }

  private synchronized void wake(AtomicBoolean isOver) {
    isOver.set(true);
    notifyAll();
  }
}
