package dev.lanekeeper.core.gate;

import static dev.lanekeeper.core.gate.Hindrance.AWAITING_TRIAL;
import static dev.lanekeeper.core.gate.Hindrance.BROKER_OUTAGE;
import static dev.lanekeeper.core.gate.Hindrance.EARLIER_RULES;
import static dev.lanekeeper.core.gate.Hindrance.FAILING;
import static dev.lanekeeper.core.gate.Hindrance.FAILING_SINCE_START;
import static dev.lanekeeper.core.gate.Hindrance.KEEPING;
import static dev.lanekeeper.core.gate.Hindrance.LOST_COMMITS;
import static dev.lanekeeper.core.gate.Hindrance.NOT_ADMITTED;
import static dev.lanekeeper.core.gate.Hindrance.PAUSED;
import static dev.lanekeeper.core.gate.Hindrance.PROCESSING_OUTAGE;
import static dev.lanekeeper.core.gate.Hindrance.STANDBY;
import static dev.lanekeeper.core.gate.Hindrance.STARTING;
import static dev.lanekeeper.core.gate.Hindrance.STOPPING;

import java.util.Set;

/**
 * The hindrances of a consumer at one moment, and all that follows from them (worker/design.md,
 * "The gate"). Immutable.
 */
public record GateState(Set<Hindrance> hindrances) {
  public GateState {
    hindrances = Set.copyOf(hindrances);
  }

  public boolean has(Hindrance hindrance) {
    return hindrances.contains(hindrance);
  }

  /** Returns the state that the most important hindrance gives. Nothing else ranks them. */
  public Phase phase() {
    if (!isRunning()) {
      return has(STOPPING) ? Phase.STOPPING : Phase.STARTING;
    }
    if (isPaused()) {
      return Phase.PAUSED;
    }
    if (reportsOutage()) {
      return Phase.OUTAGE;
    }
    return has(FAILING) ? Phase.FAILING : Phase.RECEIVING;
  }

  /** Returns whether the consumer asks the broker for messages. */
  public boolean receives() {
    return processes() && !has(EARLIER_RULES) && !has(KEEPING);
  }

  /** Returns whether the consumer leaves its messages to others, because it cannot apply them. */
  public boolean yieldsToPeers() {
    return !isPaused() && (has(STANDBY) || has(AWAITING_TRIAL));
  }

  /**
   * Returns whether the offsets may be rewound, so that a message in memory could overtake earlier
   * ones.
   */
  public boolean allowsRewind() {
    return isPaused() || has(LOST_COMMITS);
  }

  /** Returns whether handlers may start. */
  public boolean processes() {
    return maintains() && !has(LOST_COMMITS) && !has(STANDBY);
  }

  /** Returns whether the periodic tasks use the database. */
  public boolean maintains() {
    return !isPaused() && !has(AWAITING_TRIAL);
  }

  /** Returns whether the consumer waits for an operator, or for other workers to stop. */
  public boolean isPaused() {
    return has(PAUSED) || has(NOT_ADMITTED);
  }

  /** Returns whether an outage is reported. During a pause, a server may be down on purpose. */
  public boolean reports(Hindrance outage) {
    return has(outage) && !isPaused();
  }

  public boolean reportsOutage() {
    return reports(BROKER_OUTAGE) || reports(PROCESSING_OUTAGE);
  }

  /** Returns whether the consumer is between its start and its stop. */
  public boolean isRunning() {
    return !has(STARTING) && !has(STOPPING);
  }

  /** Returns whether a quiet or blocked queue is not explained by a pause or an outage. */
  public boolean expectsMessages() {
    return !isPaused() && !reportsOutage();
  }

  /**
   * Returns whether the consumer is ready. A paused one is, so that rolling updates can proceed.
   * One that has only failed is not, so that they stop.
   */
  public boolean isReady() {
    return isRunning() && !reportsOutage() && !has(FAILING_SINCE_START);
  }
}
