package dev.lanekeeper.engine.internal.lane;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The limits of a worker's lanes. Immutable.
 *
 * @param connections how many attempts may use the database at the same time
 * @param deferAfter how long an unfinished message may stay unacknowledged, which blocks its broker
 *     queue, before it is deferred. Only time with at least one idle handler counts. Empty to defer
 *     nothing
 * @param maxDeferred the maximum number of deferred messages per group
 * @param maxRate the maximum number of attempts per second
 * @param budget the further limit for connections that this worker shares with other consumers
 */
public record LaneSettings(
    int connections,
    Optional<Duration> deferAfter,
    int maxDeferred,
    OptionalDouble maxRate,
    Capacity.Share budget) {

  /**
   * Settings that never defer messages, so that a message is acknowledged only after its fate is
   * committed. They limit neither connections nor the rate; only the number of threads limits
   * concurrency.
   */
  public static final LaneSettings STRICT =
      new LaneSettings(Integer.MAX_VALUE, Optional.empty(), 0, OptionalDouble.empty());

  /** Creates the settings of a worker that has its pool to itself. */
  public LaneSettings(
      int connections, Optional<Duration> deferAfter, int maxDeferred, OptionalDouble maxRate) {
    this(connections, deferAfter, maxDeferred, maxRate, Capacity.Share.unlimited());
  }

  public LaneSettings withBudget(Capacity.Share shared) {
    return new LaneSettings(connections, deferAfter, maxDeferred, maxRate, shared);
  }
}
