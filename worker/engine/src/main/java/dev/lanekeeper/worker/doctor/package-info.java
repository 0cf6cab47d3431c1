/**
 * Checks of the broker, the database and the worker's settings. Each problem comes with the command
 * that fixes it.
 */
@NullMarked
package dev.lanekeeper.worker.doctor;

import org.jspecify.annotations.NullMarked;
