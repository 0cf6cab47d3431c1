/** Sends messages to a FIFO topic, with at most one unconfirmed message per group. */
@NullMarked
package dev.lanekeeper.common.send;

import org.jspecify.annotations.NullMarked;
