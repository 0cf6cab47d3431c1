package dev.lanekeeper.core.lane;

import dev.lanekeeper.core.process.HandlerSlot;
import dev.lanekeeper.core.process.Outcome;

/**
 * Work on a stored message that takes the place of a handler, such as a step of a redrive. The lock
 * on the group's row orders it with the group's lane.
 */
public interface SideTask {
  /** Does the work in a handler's thread. */
  void run(HandlerSlot slot);

  /** Called instead of {@link #run} if the worker is paused or stopping. */
  void skip();

  /** Ends the work in another thread, after its handler has timed out. */
  void timedOut(Outcome outcome);
}
