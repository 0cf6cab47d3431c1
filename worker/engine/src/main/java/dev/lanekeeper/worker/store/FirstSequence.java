package dev.lanekeeper.worker.store;

/**
 * The sequence number with which a new message group starts, if its messages are numbered without
 * gaps.
 */
public enum FirstSequence {
  /** Sequence 0. Later messages wait for it. */
  ZERO,
  /** Sequence 1. Later messages wait for it. */
  ONE,
  /** The first number that arrives, for topics whose first messages are gone. */
  ANY
}
