package dev.lanekeeper.core.config;

/** The policy for a message that has used all its attempts or can never succeed. */
public enum OnExhausted {
  /** The group is parked until an operator redrives it, which keeps the order. */
  PARK,
  /** The message becomes a dead letter, and its group continues. */
  SKIP
}
