/** The metrics, health state and log events of a worker. */
@NullMarked
package dev.lanekeeper.worker.observe;

import org.jspecify.annotations.NullMarked;
