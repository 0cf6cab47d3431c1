package dev.lanekeeper.engine.internal.runtime;

import dev.lanekeeper.core.consumer.WorkerRuntime;
import dev.lanekeeper.core.store.group.GroupCounts;
import dev.lanekeeper.core.store.group.GroupState;
import dev.lanekeeper.engine.ConsumerHealth;
import java.util.Optional;

/** The health of a consumer at one moment. Immutable. */
public record HealthSnapshot(
    ConsumerHealth.State state,
    boolean isAlive,
    long parkedGroups,
    long heldMessages,
    long deadLetters,
    Optional<String> problem)
    implements ConsumerHealth {
  public static final HealthSnapshot NOT_STARTED =
      new HealthSnapshot(State.STOPPED, true, 0, 0, 0, Optional.empty());

  static HealthSnapshot of(WorkerRuntime worker) {
    GroupCounts counts = worker.counts();
    return new HealthSnapshot(
        worker.hasFailed() ? State.FAILED : stateOf(worker),
        !worker.hasFailed() && worker.health().isAlive(),
        counts.groups().getOrDefault(GroupState.PARKED, 0L),
        counts.held(),
        counts.dead(),
        worker.problem());
  }

  private static State stateOf(WorkerRuntime worker) {
    return switch (worker.member().gate().state().phase()) {
      case STOPPING -> worker.hasStopped() ? State.STOPPED : State.STOPPING;
      case STARTING -> State.STARTING;
      case PAUSED -> State.PAUSED;
      case OUTAGE -> State.OUTAGE;
      case FAILING, RECEIVING -> State.RECEIVING;
    };
  }

  /** Returns the health of a consumer that tries to start in the background. */
  public static HealthSnapshot connecting(State state, String problem) {
    return new HealthSnapshot(state, state != State.FAILED, 0, 0, 0, Optional.of(problem));
  }

  @Override
  public boolean isReady() {
    return state == State.RECEIVING || state == State.PAUSED;
  }
}
