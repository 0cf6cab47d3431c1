/**
 * Checks of the broker, the database and the worker's settings. Each reported problem includes a
 * remedy.
 */
@NullMarked
package dev.lanekeeper.engine.internal.doctor;

import org.jspecify.annotations.NullMarked;
