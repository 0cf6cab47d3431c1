/** Queries for waiting, parked and paused groups, and for the held messages that block them. */
@NullMarked
package dev.lanekeeper.engine.internal.store.blocked;

import org.jspecify.annotations.NullMarked;
