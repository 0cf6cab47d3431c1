/** Queries for waiting, parked and paused groups, and for the held messages that block them. */
@NullMarked
package dev.lanekeeper.core.store.blocked;

import org.jspecify.annotations.NullMarked;
