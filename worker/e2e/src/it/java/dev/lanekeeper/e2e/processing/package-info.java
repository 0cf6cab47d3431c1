/** Handlers, effects and batches. */
@NullMarked
package dev.lanekeeper.e2e.processing;

import org.jspecify.annotations.NullMarked;
