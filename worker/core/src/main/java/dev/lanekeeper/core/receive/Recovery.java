package dev.lanekeeper.core.receive;

import dev.lanekeeper.core.gate.Gate;
import dev.lanekeeper.core.gate.GateState;
import dev.lanekeeper.core.gate.Hindrance;
import dev.lanekeeper.core.process.failure.CircuitBreaker;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a worker tries again during an outage of the database or of a called service. One
 * thread runs this task at short intervals.
 *
 * <p>After a failure, the worker {@linkplain Hindrance#AWAITING_TRIAL awaits a trial}: its messages
 * return to the broker or stay deferred, where a healthy worker can take them, and the database is
 * probed with growing delays. When the probe succeeds, the trial begins. A committed result ends
 * the outage, and a failure ends the trial. A trial delays the messages that it takes, so trials
 * become rare while other workers apply messages.
 *
 * <p>A trial can be quiet: no attempt runs for a few seconds, or the maximum trial time passes
 * without a failure. An outage of the database then ends if the probe succeeds. An outage of a
 * service ends only if another worker has applied a message since the last failure.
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

  private static final IntervalFunction LONE_FAILURE_BACKOFF =
      IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(30), 2, Duration.ofMinutes(1));

  private final Gate gate;
  private final CircuitBreaker settling;
  private final BooleanSupplier isBusy;
  private final Runnable probe;
  private final Predicate<Duration> hasAppliedWithin;
  private final LongSupplier nanoTime;
  private int probes;
  private int loneFailures;
  private long nextProbe;
  private long trialBegan;
  private long quietSince;
  private long seenFailures;

  /**
   * Creates the task.
   *
   * @param isBusy whether an attempt is running, or a returned message has yet to come back
   * @param probe throws while the database is unavailable
   * @param hasAppliedWithin whether any worker has applied a message within the given time
   */
  public Recovery(
      Gate gate,
      CircuitBreaker settling,
      BooleanSupplier isBusy,
      Runnable probe,
      Predicate<Duration> hasAppliedWithin,
      LongSupplier nanoTime) {
    this.gate = gate;
    this.settling = settling;
    this.isBusy = isBusy;
    this.probe = probe;
    this.hasAppliedWithin = hasAppliedWithin;
    this.nanoTime = nanoTime;
  }

  @Override
  public void run() {
    GateState state = gate.state();
    long now = nanoTime.getAsLong();
    if (!state.has(Hindrance.PROCESSING_OUTAGE)) {
      probes = 0;
      loneFailures = 0;
    } else if (state.has(Hindrance.AWAITING_TRIAL)) {
      probeIfDue(state, now);
    } else if (settling.failures() == seenFailures) {
      watchTrial(state, now);

    } else if (settling.hold()) {
      gate.set(Hindrance.AWAITING_TRIAL, true);
      if (hasFailedAlone(now)) {
        nextProbe = now + Duration.ofMillis(LONE_FAILURE_BACKOFF.apply(++loneFailures)).toNanos();
      } else {
        waitForNextProbe();
      }
    }
  }

  /** Returns whether a service has failed in this trial, while another worker applied messages. */
  private boolean hasFailedAlone(long now) {
    try {
      return probes > 0
          && settling.sinceServiceFailure().isPresent()
          && hasAppliedWithin.test(Duration.ofNanos(now - trialBegan));
    } catch (RuntimeException unavailable) {
      log.debug("cannot tell whether other workers apply messages", unavailable);
      return false;
    }
  }

  private void probeIfDue(GateState state, long now) {
    // During a pause, the database may be stopped on purpose.
    if (state.isPaused() || !(settling.takePendingSuccess() || now - nextProbe >= 0)) {
      return;
    }
    try {
      probe.run();
    } catch (RuntimeException unavailable) {
      log.debug("the database does not answer yet", unavailable);
      waitForNextProbe();
      return;
    }
    beginTrial();
    gate.set(Hindrance.AWAITING_TRIAL, false);
    settling.release();
  }

  private void waitForNextProbe() {
    nextProbe = nanoTime.getAsLong() + Duration.ofMillis(PROBE_BACKOFF.apply(++probes)).toNanos();
  }

  private void beginTrial() {
    seenFailures = settling.failures();
    trialBegan = nanoTime.getAsLong();
    quietSince = trialBegan;
  }

  private void watchTrial(GateState state, long now) {
    if (isBusy.getAsBoolean()) {
      quietSince = now;
    }
    if (!state.isPaused()
        && (now - quietSince > QUIET_TRIAL_TIME.toNanos()
            || now - trialBegan > MAX_TRIAL_TIME.toNanos())) {
      endQuietTrial();
    }
  }

  private void endQuietTrial() {
    beginTrial();
    try {
      probe.run();
      if (settling.sinceServiceFailure().map(hasAppliedWithin::test).orElse(true)) {
        settling.succeeded();
      }
    } catch (RuntimeException unavailable) {
      log.debug("cannot tell whether the outage is over", unavailable);
    }
  }
}
