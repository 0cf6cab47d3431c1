/** The engine's settings, with their defaults and checks. */
@NullMarked
package dev.lanekeeper.worker.settings;

import org.jspecify.annotations.NullMarked;
