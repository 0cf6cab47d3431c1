/** Starts, stops, outages and the commands of operators. */
@NullMarked
package dev.lanekeeper.e2e.operating;

import org.jspecify.annotations.NullMarked;
