/** Held messages and dead letters. */
@NullMarked
package dev.lanekeeper.core.store.held;

import org.jspecify.annotations.NullMarked;
