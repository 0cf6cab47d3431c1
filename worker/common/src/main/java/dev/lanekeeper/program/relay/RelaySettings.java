package dev.lanekeeper.program.relay;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a relay. Immutable.
 *
 * @param pageSize the maximum number of rows that are read, sent and marked together
 * @param pollInterval the pause if there is nothing to send or another relay is active
 * @param lease the time after which the lease expires without renewal
 * @param retention how long sent rows are kept; empty for ever
 * @param untilIdle the idle time after which an active relay exits; empty for never
 */
public record RelaySettings(
    String topic,
    int pageSize,
    Duration pollInterval,
    Duration lease,
    Optional<Duration> retention,
    Optional<Duration> untilIdle) {}
