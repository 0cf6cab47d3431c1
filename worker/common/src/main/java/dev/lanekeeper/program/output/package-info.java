/** Formats the output of commands as text or JSON. */
@NullMarked
package dev.lanekeeper.program.output;

import org.jspecify.annotations.NullMarked;
