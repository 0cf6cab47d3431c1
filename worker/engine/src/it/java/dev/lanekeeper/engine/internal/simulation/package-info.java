/** Real engines on a real database, with a broker in memory and a clock that the test steps. */
@NullMarked
package dev.lanekeeper.engine.internal.simulation;

import org.jspecify.annotations.NullMarked;
