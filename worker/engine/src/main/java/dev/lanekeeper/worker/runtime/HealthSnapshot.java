package dev.lanekeeper.worker.runtime;

import dev.lanekeeper.engine.ConsumerHealth;

/** The health of a consumer at one moment. Immutable. */
record HealthSnapshot(
    ConsumerHealth.State state,
    boolean isAlive,
    long parkedGroups,
    long heldMessages,
    long deadLetters)
    implements ConsumerHealth {
  static final HealthSnapshot NOT_STARTED = new HealthSnapshot(State.STOPPED, true, 0, 0, 0);

  @Override
  public boolean isReady() {
    return state == State.RECEIVING || state == State.PAUSED;
  }
}
