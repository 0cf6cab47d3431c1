/** Compares Lanekeeper with hand-written consumers in one run on one machine. */
@NullMarked
package dev.lanekeeper.benchmark;

import org.jspecify.annotations.NullMarked;
