/** Schedules messages in lanes: one message of a group at a time, and many groups in parallel. */
@NullMarked
package dev.lanekeeper.core.lane;

import org.jspecify.annotations.NullMarked;
