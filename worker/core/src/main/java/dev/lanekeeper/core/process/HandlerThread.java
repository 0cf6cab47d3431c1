package dev.lanekeeper.core.process;

import java.util.function.Function;

/**
 * The thread that runs an attempt.
 *
 * @param afterTimeout ends the attempt in another thread, if its handler hangs
 */
record HandlerThread(HandlerSlot slot, Function<Exception, Outcome> afterTimeout) {

  /** Passes the attempt to another thread. Returns false if there is none. */
  boolean abandon(Exception timeout) {
    return slot.abandon(() -> afterTimeout.apply(timeout));
  }
}
