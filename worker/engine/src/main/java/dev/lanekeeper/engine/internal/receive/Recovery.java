package dev.lanekeeper.engine.internal.receive;

import dev.lanekeeper.common.ProgramException;
import dev.lanekeeper.engine.internal.lane.LaneScheduler;
import dev.lanekeeper.engine.internal.process.failure.CircuitBreaker;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses a worker while an outage of the database or of a called service prevents processing, and
 * resumes it afterwards. Resuming after an operator's pause follows the same steps. One thread runs
 * this task at short intervals.
 *
 * <p>During the outage, messages return to the broker, and the database is probed with growing
 * delays. When the probe succeeds, the worker receives again and continues its deferred messages,
 * for a trial period. The outage ends when a message's result is committed. A failure during the
 * trial pauses the worker again, within the same outage.
 *
 * <p>A trial can be quiet: no attempt runs for a few seconds, or the maximum trial time passes
 * without a failure. An outage of the database then ends, because the probe has succeeded. An
 * outage of a service ends only if another worker has applied a message since the last failure.
 */
public final class Recovery implements Runnable {
  private static final Logger log = LoggerFactory.getLogger(Recovery.class);
  private static final Duration QUIET_TRIAL_TIME = Duration.ofSeconds(5);

  /**
   * How long a trial must run without a failure before the outage ends. It exceeds the default
   * database timeouts, so that a hanging statement fails within the trial.
   */
  private static final Duration MAX_TRIAL_TIME = Duration.ofMinutes(2);

  private static final IntervalFunction PROBE_BACKOFF =
      IntervalFunction.ofExponentialRandomBackoff(
          Duration.ofMillis(500), 2, 0.5, Duration.ofSeconds(10));

  private enum Stage {
    CLOSED,
    OPEN,
    HALF_OPEN,
    /** An operator has paused the consumer group. */
    PAUSED
  }

  private final CircuitBreaker settling;
  private final Receiver receiver;
  private final LaneScheduler lanes;
  private final BooleanSupplier isPaused;
  private final BooleanSupplier mayReceive;
  private final Runnable probe;
  private final Predicate<Duration> hasAppliedWithin;
  private final LongSupplier nanoTime;
  private final Consumer<Throwable> onFatal;
  private Stage stage = Stage.CLOSED;
  private boolean receives = true;
  private boolean startedPaused;
  private int pauses;
  private long nextProbe;
  private long trialBegan;
  private long quietSince;
  private long failuresBefore;

  /**
   * @param isPaused whether an operator has paused the consumer group
   * @param mayReceive false while the worker must only process stored messages
   * @param probe throws while the database is unavailable
   * @param hasAppliedWithin whether any worker has applied a message within the given time
   * @param nanoTime a monotonic clock, in nanoseconds
   */
  public Recovery(
      CircuitBreaker settling,
      Receiver receiver,
      LaneScheduler lanes,
      BooleanSupplier isPaused,
      BooleanSupplier mayReceive,
      Runnable probe,
      Predicate<Duration> hasAppliedWithin,
      LongSupplier nanoTime,
      Consumer<Throwable> onFatal) {
    this.settling = settling;
    this.receiver = receiver;
    this.lanes = lanes;
    this.isPaused = isPaused;
    this.mayReceive = mayReceive;
    this.probe = probe;
    this.hasAppliedWithin = hasAppliedWithin;
    this.nanoTime = nanoTime;
    this.onFatal = onFatal;
  }

  /** Starts the receiver if it may receive. Call this once, before the task runs. */
  public void start() {
    if (!mayReceive.getAsBoolean()) {
      run(); // Even one receive call with another filter makes the broker skip messages.
      return;
    }
    startedPaused = isPaused.getAsBoolean();
    if (startedPaused) {
      lanes.pause();
    }
    receiver.start();
  }

  @Override
  public void run() {
    try {
      receiver.checkConnection();
      advance();
    } catch (Throwable failure) {
      onFatal.accept(failure);
      throw failure;
    }
  }

  private void advance() {
    boolean hasReceived = receives;
    receives = mayReceive.getAsBoolean();
    // After a change, the end of this pause starts the lanes with or without the receiver.
    // A pause at the start may be over by now, but the lanes still wait for its end.
    if (isPaused.getAsBoolean() || receives != hasReceived || startedPaused) {
      startedPaused = false;
      if (stage != Stage.PAUSED) {
        lanes.pause();
        receiver.pause();
        stage = Stage.PAUSED;
        nextProbe = nanoTime.getAsLong();
      }
      return;
    }
    switch (stage) {
      case CLOSED -> {
        if (settling.isOpen()) {
          pause();
        }
      }
      case OPEN, PAUSED -> {
        if (settling.takePendingSuccess() || nanoTime.getAsLong() - nextProbe >= 0) {
          probe();
        }
      }
      case HALF_OPEN -> evaluateTrial();
    }
  }

  private void pause() {
    if (!settling.hold()) {
      close(); // The outage has just ended.
      return;
    }
    lanes.pause();
    receiver.pause();
    stage = Stage.OPEN;
    waitForNextProbe();
  }

  private void waitForNextProbe() {
    pauses++;
    nextProbe = nanoTime.getAsLong() + Duration.ofMillis(PROBE_BACKOFF.apply(pauses)).toNanos();
  }

  private void probe() {
    try {
      probe.run();
    } catch (RuntimeException unavailable) {
      log.debug("the database does not answer yet", unavailable);
      waitForNextProbe();
      return;
    }
    failuresBefore = settling.failures();
    trialBegan = nanoTime.getAsLong();
    quietSince = trialBegan;
    lanes.resume();
    try {
      if (receives) {
        receiver.resume();
      }
      settling.release();
      stage = Stage.HALF_OPEN;
    } catch (ProgramException unreachable) {
      log.debug("receiving cannot be resumed yet", unreachable);
      lanes.pause();
      waitForNextProbe();
    }
  }

  private void evaluateTrial() {
    long now = nanoTime.getAsLong();
    if (lanes.busy() > 0) {
      quietSince = now;
    }
    if (!settling.isOpen()) {
      close();
    } else if (settling.failures() != failuresBefore) {
      pause();
    } else if (now - quietSince > QUIET_TRIAL_TIME.toNanos()
        || now - trialBegan > MAX_TRIAL_TIME.toNanos()) {
      endQuietTrial(now);
    }
  }

  private void endQuietTrial(long now) {
    trialBegan = now;
    quietSince = now;
    try {
      if (settling.sinceServiceFailure().map(hasAppliedWithin::test).orElse(true)) {
        settling.succeeded();
        close();
      }
    } catch (RuntimeException unavailable) {
      log.debug("cannot read whether other workers apply messages", unavailable);
    }
  }

  private void close() {
    stage = Stage.CLOSED;
    pauses = 0;
  }
}
