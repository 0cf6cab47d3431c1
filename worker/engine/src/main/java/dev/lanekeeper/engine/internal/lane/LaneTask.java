package dev.lanekeeper.engine.internal.lane;

import dev.lanekeeper.engine.internal.process.ProcessingState;

/** A unit of work in a lane. Only one thread runs a task at a time. */
sealed interface LaneTask permits MessageTask, LaneTask.NextHeld, LaneTask.LoadDeferred {

  /** Processes the next held message of the group. */
  record NextHeld(ProcessingState state) implements LaneTask {}

  /** Reads the next deferred messages of the group into the lane. */
  record LoadDeferred() implements LaneTask {}
}
