/** Deletes expired records in small batches. */
@NullMarked
package dev.lanekeeper.core.store.retention;

import org.jspecify.annotations.NullMarked;
