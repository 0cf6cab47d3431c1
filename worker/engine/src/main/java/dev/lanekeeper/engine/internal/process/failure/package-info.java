/** Failure classification and retry policy. */
@NullMarked
package dev.lanekeeper.engine.internal.process.failure;

import org.jspecify.annotations.NullMarked;
