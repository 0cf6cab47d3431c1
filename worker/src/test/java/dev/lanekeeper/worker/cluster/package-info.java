/** Incidents on stock RocketMQ clusters. */
@NullMarked
package dev.lanekeeper.worker.cluster;

import org.jspecify.annotations.NullMarked;
