/** Deletes expired records in small batches. */
@NullMarked
package dev.lanekeeper.worker.retention;

import org.jspecify.annotations.NullMarked;
