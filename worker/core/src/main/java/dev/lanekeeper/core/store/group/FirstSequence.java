package dev.lanekeeper.core.store.group;

/**
 * The sequence number with which a new message group starts, if its messages are numbered without
 * gaps.
 */
public enum FirstSequence {
  /** A group starts at 0. Messages with higher numbers wait for message 0. */
  ZERO,
  /** A group starts at 1. Messages with higher numbers wait for message 1. */
  ONE,
  /**
   * A group starts at the first number that arrives. Intended for topics whose oldest messages have
   * been deleted.
   */
  ANY
}
