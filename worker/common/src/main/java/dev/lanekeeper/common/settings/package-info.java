/** Parses and validates the values of settings. */
@NullMarked
package dev.lanekeeper.common.settings;

import org.jspecify.annotations.NullMarked;
