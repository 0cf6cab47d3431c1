/** Generates the manual's reference pages from the programs' command models. */
@NullMarked
package dev.lanekeeper.testing.reference;

import org.jspecify.annotations.NullMarked;
