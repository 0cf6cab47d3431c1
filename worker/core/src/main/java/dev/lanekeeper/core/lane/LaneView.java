package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;
import java.util.Optional;

/**
 * A snapshot of a lane. Immutable.
 *
 * @param waited how long the first message has been at the front of the lane
 * @param attempt the number of the current or next attempt of the first message
 * @param nextTry the time until its retry; empty if it is running or ready
 * @param behind the number of later messages in the lane
 */
public record LaneView(
    GroupKey key, Duration waited, int attempt, Optional<Duration> nextTry, int behind) {}
