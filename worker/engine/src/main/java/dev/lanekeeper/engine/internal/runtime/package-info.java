/** Implements the public API: wires each consumer, runs its periodic tasks, and stops it. */
@NullMarked
package dev.lanekeeper.engine.internal.runtime;

import org.jspecify.annotations.NullMarked;
