/**
 * What all consumers of a process share: for each database one heartbeat, one poll and one pool.
 */
@NullMarked
package dev.lanekeeper.core.shared;

import org.jspecify.annotations.NullMarked;
