package dev.lanekeeper.core.store.deferred;

import dev.lanekeeper.api.DedupKey;
import dev.lanekeeper.core.message.RawMessage;
import java.time.Duration;

/**
 * A message that was acknowledged before it was processed, and waits in the database. Immutable.
 *
 * @param age the time since the broker delivered the message
 * @param retryIn the time until its next attempt is due; zero if it is due now
 */
public record DeferredMessage(RawMessage raw, DedupKey dedupKey, Duration age, Duration retryIn) {}
