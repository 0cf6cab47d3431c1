/** Failure classification and retry policy. */
@NullMarked
package dev.lanekeeper.worker.failure;

import org.jspecify.annotations.NullMarked;
