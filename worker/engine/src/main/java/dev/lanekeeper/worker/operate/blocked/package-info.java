/** Queries for blocked groups and their heads. */
@NullMarked
package dev.lanekeeper.worker.operate.blocked;

import org.jspecify.annotations.NullMarked;
