package dev.lanekeeper.core.lane;

/** A unit of work in a lane. Only one thread runs a task at a time. */
sealed interface LaneTask permits MessageTask, LaneTask.Load {

  /** Reads the group's next waiting messages into the lane. */
  enum Load implements LaneTask {
    HELD,
    DEFERRED
  }
}
