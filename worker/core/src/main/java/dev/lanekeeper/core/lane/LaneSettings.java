package dev.lanekeeper.core.lane;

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
 * @param replacesHangingCalls whether a call that has timed out stops counting toward the
 *     concurrency
 * @param keepsConnections whether consecutive attempts use the same borrowed connection
 */
public record LaneSettings(
    int connections,
    Optional<Duration> deferAfter,
    int maxDeferred,
    OptionalDouble maxRate,
    Capacity.Share budget,
    boolean replacesHangingCalls,
    boolean keepsConnections) {

  /** Creates the settings of a worker that has its pool to itself. */
  public LaneSettings(
      int connections, Optional<Duration> deferAfter, int maxDeferred, OptionalDouble maxRate) {
    this(connections, deferAfter, maxDeferred, maxRate, Capacity.Share.unlimited(), true, false);
  }

  public LaneSettings with(Capacity.Share shared, boolean replacesCalls, boolean keeps) {
    return new LaneSettings(
        connections, deferAfter, maxDeferred, maxRate, shared, replacesCalls, keeps);
  }
}
