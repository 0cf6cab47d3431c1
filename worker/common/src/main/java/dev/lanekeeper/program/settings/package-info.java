/** Parses and validates the values of settings. */
@NullMarked
package dev.lanekeeper.program.settings;

import org.jspecify.annotations.NullMarked;
