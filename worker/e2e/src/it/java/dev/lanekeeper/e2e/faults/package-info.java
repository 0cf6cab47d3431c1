/** The table of faults, modes and databases, and the model that judges its rows. */
@NullMarked
package dev.lanekeeper.e2e.faults;

import org.jspecify.annotations.NullMarked;
