/** Deletes expired records in small chunks. */
@NullMarked
package dev.lanekeeper.core.store.retention;

import org.jspecify.annotations.NullMarked;
