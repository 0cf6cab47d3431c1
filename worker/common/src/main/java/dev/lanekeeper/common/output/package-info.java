/** Formats the output of commands as text or JSON. */
@NullMarked
package dev.lanekeeper.common.output;

import org.jspecify.annotations.NullMarked;
