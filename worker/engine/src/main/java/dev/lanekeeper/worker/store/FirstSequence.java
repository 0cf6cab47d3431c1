package dev.lanekeeper.worker.store;

/** The number with which the consecutive sequence of a new message group starts. */
public enum FirstSequence {
  /** Sequence 0. Later messages wait for it. */
  ZERO,
  /** Sequence 1. Later messages wait for it. */
  ONE,
  /** The first number that arrives, for topics whose first messages are gone. */
  ANY
}
