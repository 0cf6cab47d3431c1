package dev.lanekeeper.core.store.sql;

import java.time.Instant;

/**
 * The state of a database server at one moment. Immutable.
 *
 * @param now the server's time
 * @param mayBeBehind whether the server is a standby or read-only, so that commits of its primary
 *     may still arrive
 */
public record ServerState(Instant now, boolean mayBeBehind) {}
