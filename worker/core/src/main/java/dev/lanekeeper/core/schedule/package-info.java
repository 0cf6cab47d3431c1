/** The threads and the one scheduler of a process. */
@NullMarked
package dev.lanekeeper.core.schedule;

import org.jspecify.annotations.NullMarked;
