/** The metrics, health state and log events of a worker. */
@NullMarked
package dev.lanekeeper.engine.internal.telemetry;

import org.jspecify.annotations.NullMarked;
