package dev.lanekeeper.core.store.consumer;

import dev.lanekeeper.core.config.Mode;
import dev.lanekeeper.core.gate.GateState;
import dev.lanekeeper.core.gate.Hindrance;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a worker at its last heartbeat. Immutable.
 *
 * @param running how many messages it was processing; 0 unless it is alive
 * @param isAlive whether it has reported recently, by the database's clock
 * @param health empty if the worker's version does not report it
 */
public record WorkerRow(
    Identity identity,
    WorkerState state,
    int running,
    Instant startedAt,
    Instant heartbeatAt,
    boolean isAlive,
    Optional<WorkerHealth> health) {
  private static final Map<Condition.Kind, Hindrance> HINDRANCES =
      Map.of(
          Condition.Kind.BROKER_OUTAGE,
          Hindrance.BROKER_OUTAGE,
          Condition.Kind.PROCESSING_OUTAGE,
          Hindrance.PROCESSING_OUTAGE,
          Condition.Kind.FAILING,
          Hindrance.FAILING);

  /** Returns the worker's handlers, as far as it reports them. */
  public HandlerBuild handler() {
    return health
        .flatMap(WorkerHealth::handler)
        .orElseGet(() -> HandlerBuild.named(identity.handlers()));
  }

  /** Returns whether the worker has seen this very pause, and has ended all its work for it. */
  public boolean confirms(ConsumerPause pause) {
    return health.flatMap(WorkerHealth::confirmedPause).equals(Optional.of(pause.since()));
  }

  /**
   * The fixed attributes of a worker. Immutable.
   *
   * @param handlers the handler names; empty if unknown, as for workers from before migration V14
   */
  public record Identity(
      String consumerGroup,
      String topic,
      String host,
      long processId,
      String version,
      String mode,
      List<String> handlers) {
    public Identity {
      handlers = List.copyOf(handlers);
    }

    /**
     * Returns whether the worker pulls. The other modes pop, which ignores the queue locks of pull
     * mode.
     */
    public boolean pulls() {
      return mode.equals(Mode.PULL.label());
    }
  }

  /** Returns what the worker's own health showed at its last heartbeat, or "lost". */
  public String stateLabel() {
    if (!isAlive) {
      return WorkerState.LOST.label();
    }
    Set<Hindrance> reported = EnumSet.noneOf(Hindrance.class);
    if (state == WorkerState.PAUSED) {
      reported.add(Hindrance.PAUSED);
    }
    health.stream()
        .flatMap(known -> known.conditions().stream())
        .map(condition -> HINDRANCES.get(condition.kind()))
        .filter(Objects::nonNull)
        .forEach(reported::add);
    return new GateState(reported).phase().label();
  }
}
