/** Declares what a user can set. Every other package may name these settings. */
@NullMarked
package dev.lanekeeper.core.config;

import org.jspecify.annotations.NullMarked;
