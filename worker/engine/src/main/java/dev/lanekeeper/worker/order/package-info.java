/** Restores the order of a queue from its offsets when the broker delivers without order. */
@NullMarked
package dev.lanekeeper.worker.order;

import org.jspecify.annotations.NullMarked;
