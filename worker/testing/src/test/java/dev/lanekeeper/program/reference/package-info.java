/** Generates the manual's reference pages from the programs' command models. */
@NullMarked
package dev.lanekeeper.program.reference;

import org.jspecify.annotations.NullMarked;
