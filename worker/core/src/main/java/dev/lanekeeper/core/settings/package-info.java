/** The engine's settings, with their defaults and checks. */
@NullMarked
package dev.lanekeeper.core.settings;

import org.jspecify.annotations.NullMarked;
