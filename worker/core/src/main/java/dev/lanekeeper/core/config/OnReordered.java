package dev.lanekeeper.core.config;

/**
 * The policy for a message that was overtaken: a later message of its group, sent to another queue,
 * was applied first.
 */
public enum OnReordered {
  /** The worker reports the message, and applies it out of order. */
  APPLY,

  /** The worker reports the message, and parks its group. */
  PARK
}
