/** External sorting of data that does not fit into memory. */
@NullMarked
package dev.lanekeeper.program.sort;

import org.jspecify.annotations.NullMarked;
