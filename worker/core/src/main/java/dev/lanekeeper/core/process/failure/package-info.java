/** Failure classification and retry policy. */
@NullMarked
package dev.lanekeeper.core.process.failure;

import org.jspecify.annotations.NullMarked;
