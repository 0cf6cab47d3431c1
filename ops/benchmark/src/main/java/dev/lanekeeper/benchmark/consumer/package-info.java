/** The consumers that are compared. Each runs in its own process. */
@NullMarked
package dev.lanekeeper.benchmark.consumer;

import org.jspecify.annotations.NullMarked;
