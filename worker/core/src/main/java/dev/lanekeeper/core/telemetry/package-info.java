/** The metrics, health state and log events of a worker. */
@NullMarked
package dev.lanekeeper.core.telemetry;

import org.jspecify.annotations.NullMarked;
