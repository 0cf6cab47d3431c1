package dev.lanekeeper.core.store.group;

import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;

/**
 * A blocked group and its waiting time. Immutable.
 *
 * @param waited the age of its oldest held message, by the database's clock
 * @param attempts the highest number of attempts among its held messages
 * @param held the number of its held messages
 */
public record LongestBlockedGroup(
    GroupKey key, GroupState state, Duration waited, int attempts, long held) {}
