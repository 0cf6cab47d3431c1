/** Deletes expired records in small batches. */
@NullMarked
package dev.lanekeeper.engine.internal.store.retention;

import org.jspecify.annotations.NullMarked;
