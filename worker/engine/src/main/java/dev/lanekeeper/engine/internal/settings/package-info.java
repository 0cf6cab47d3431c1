/** The engine's settings, with their defaults and checks. */
@NullMarked
package dev.lanekeeper.engine.internal.settings;

import org.jspecify.annotations.NullMarked;
