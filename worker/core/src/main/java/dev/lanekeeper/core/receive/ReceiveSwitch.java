package dev.lanekeeper.core.receive;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** Pauses, resumes and stops the receive calls of a receiver. Thread-safe. */
final class ReceiveSwitch {
  enum State {
    RECEIVING,
    /**
     * No call starts, but the open ones cannot be cancelled. They get the messages that this worker
     * returns.
     */
    DRAINING,
    /** No call starts, and none is open. */
    DRAINED
  }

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

  synchronized State state() {
    if (!paused && !stopped) {
      return State.RECEIVING;
    }
    return openCalls > 0 ? State.DRAINING : State.DRAINED;
  }

  /** Returns whether a receive call may start. If so, it is open until {@link #callEnded}. */
  synchronized boolean startCall() {
    if (state() != State.RECEIVING) {
      return false;
    }
    openCalls++;
    watchdog.receiveStarted();
    return true;
  }

  synchronized void callEnded(boolean isAnswered) {
    openCalls--;
    if (isAnswered) {
      watchdog.receiveEnded();
    }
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
    var unused = timer.schedule(() -> wake(isOver), limit.toNanos(), TimeUnit.NANOSECONDS);
    while (!isOver.get() && !isStopped()) {
      wait();
    }
  }

  private synchronized void wake(AtomicBoolean isOver) {
    isOver.set(true);
    notifyAll();
  }
}
