/** The queries that only operators and {@code doctor} need. */
@NullMarked
package dev.lanekeeper.engine.internal.store;

import org.jspecify.annotations.NullMarked;
