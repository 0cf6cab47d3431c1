/** Incidents on stock RocketMQ clusters. */
@NullMarked
package dev.lanekeeper.e2e.cluster;

import org.jspecify.annotations.NullMarked;
