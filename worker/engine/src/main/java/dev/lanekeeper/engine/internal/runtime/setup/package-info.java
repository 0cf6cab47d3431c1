/** Runs the statements with which a handler creates its tables. */
@NullMarked
package dev.lanekeeper.engine.internal.runtime.setup;

import org.jspecify.annotations.NullMarked;
