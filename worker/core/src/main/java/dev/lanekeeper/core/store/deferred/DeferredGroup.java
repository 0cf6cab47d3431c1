package dev.lanekeeper.core.store.deferred;

import dev.lanekeeper.core.store.GroupKey;
import java.time.Duration;

/**
 * The totals of one group's deferred messages. Immutable.
 *
 * @param bytes the size of their bodies
 * @param oldest the time since the broker delivered the first of them
 */
public record DeferredGroup(GroupKey key, int messages, long bytes, Duration oldest) {}
