/** Implements the public API: wires each consumer, runs its periodic tasks, and stops it. */
@NullMarked
package dev.lanekeeper.worker.runtime;

import org.jspecify.annotations.NullMarked;
