/** The consumers, backlog and table of the throughput series. */
@NullMarked
package dev.lanekeeper.benchmark.throughput;

import org.jspecify.annotations.NullMarked;
