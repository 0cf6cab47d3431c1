package dev.lanekeeper.engine.internal.store.consumer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a worker at its last heartbeat. Immutable.
 *
 * @param running how many messages it was processing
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

  /** Returns the worker's handlers, as far as it reports them. */
  public HandlerBuild handler() {
    return health
        .flatMap(WorkerHealth::handler)
        .orElseGet(() -> HandlerBuild.named(identity.handlers()));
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
}
